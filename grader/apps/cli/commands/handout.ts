import { resolve } from 'node:path';
import type { Edition } from '../../../teaching/handout/edition.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { describeLostWork, reportOmittedPrerequisites, warnOfLeftovers } from '../actions/publishing-notices.ts';
import { resolveTaskList } from '../actions/resolve-tasks.ts';
import { warnOfUnlistedSuites } from '../actions/warn-of-unlisted-suites.ts';
import { publishedTasksOption, walkthroughsOption } from '../options.ts';
import { plural } from '../../../base/text/grammar.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'handout <folder>',
    'Build the edition for learners, with solutions and hidden tests packed into an archive',
    (command) =>
      command
        .positional('folder', {
          type: 'string',
          demandOption: true,
          describe: 'A new .zip file or folder, or an earlier hand-out to replace',
        })
        .option('tasks', publishedTasksOption)
        .option('public-only', {
          type: 'boolean',
          default: false,
          describe: 'Include only the public tests',
        })
        .option('solutions', {
          type: 'boolean',
          default: false,
          describe: 'Let learners see the solutions of a task when they have solved it',
        })
        .option('walkthroughs', walkthroughsOption)
        .option('package', {
          type: 'boolean',
          default: false,
          describe: 'Build an npm package that learners install with `npm create the-consensus`',
        })
        .epilogue(
          '--solutions also lets the quiz and puzzles show parts of solutions. --no-walkthroughs removes each ' +
            "step's walkthrough and solution from the lessons, hints and archive. The lessons still state every " +
            'requirement.\n\n' +
            "The edition's pages and help leave out the commands that it can't run.",
        )
        .example([
          ['$0 handout ../for-students.zip', 'Build a zip with all tests'],
          ['$0 handout ../for-students', 'Build a folder, to commit to a repository'],
          ['$0 handout ../for-students --public-only', 'Include only the public tests (by default, the unit tests)'],
          ['$0 handout ../for-students --tasks 1,2,3', 'Include only three tasks'],
          ['$0 handout ../for-students --no-walkthroughs', 'Leave out how to write each step'],
        ]),
    async ({ folder, tasks: list, publicOnly, solutions, walkthroughs = true, package: isPackage }) => {
      const { root, terminal } = context;
      if (folder === '')
        throw new UsageError('Name a zip or a folder, such as `npx grade handout ../for-students.zip`.');
      const tasks = await resolveTaskList(context, list);
      // Imported on demand because the starter generator takes half a second to load.
      const { buildHandout } = await import('../../../teaching/handout/hand-out.ts');
      const { asPackage } = await import('../../../teaching/handout/create-package.ts');
      const { mistakesForPublicTests } = await import('../actions/course-mistakes.ts');
      const adaptedMistakes = publicOnly ? await mistakesForPublicTests(context, tasks) : [];
      const handout = await buildHandout(root, tasks, { publicOnly, solutions, walkthroughs, adaptedMistakes });
      const { files, copies } = await write(context, isPackage ? await asPackage(root, handout) : handout, folder);
      await warnOfLeftovers(context, tasks);
      await warnOfUnlistedSuites(
        context,
        tasks.map(({ id }) => id),
      );
      const { points, allPoints } = handout;
      const tests =
        points === allPoints ? 'all tests in an archive' : `the public tests, worth ${points} of ${allPoints} points`;
      const next = isPackage
        ? ' Publish it with `npm publish`, or give learners the tarball from `npm pack`.'
        : /\.zip$/i.test(folder)
          ? ''
          : ' Commit it, or get a zip by naming one instead of a folder.';
      terminal.print(
        wrap(
          `${folder} is ready to be handed out: ${files} files, with ${plural(tasks.length, 'task')} and ${tests}${walkthroughs ? '' : ', without walkthroughs'}.${next}`,
          terminal.width,
        ),
      );
      if (copies !== null) terminal.print([`Replaced files that may have held work were copied to ${copies}`]);
      reportOmittedPrerequisites(context, tasks);
      finish(exitCodes.passed);
    },
  );

async function write(
  { root, cwd }: CommandContext,
  edition: Edition,
  name: string,
): Promise<{ readonly files: number; readonly copies: string | null }> {
  const { writeEdition } = await import('../../../teaching/handout/write-edition.ts');
  const outcome = await writeEdition(root, edition, resolve(cwd, name)).catch((error: unknown) => {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new UsageError(`Could not write ${name} (${error.message}). Fix that, or choose a new folder.`);
  });
  if (outcome.kind === 'written') return outcome;
  if (outcome.kind === 'has-work') throw new UsageError(describeLostWork(name, outcome));
  const earlier = edition.workbook === '.' ? 'hand-out' : 'package';
  throw new UsageError(
    `${name} has something else in it, and nothing was written: name a folder that is new, empty, or an earlier ${earlier}.`,
  );
}
