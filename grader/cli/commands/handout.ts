import { resolve } from 'node:path';
import { exitCodes } from '../../results/exit-code.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import { UsageError } from '../../support/usage-error.ts';
import { resolveTaskList } from '../actions/resolve-tasks.ts';
import { warnOfLeftovers } from '../actions/warn-of-leftovers.ts';
import { warnOfUnlistedSuites } from '../actions/warn-of-unlisted-suites.ts';
import { publishedTasksOption, walkthroughsOption } from '../options.ts';
import { plural } from '../../support/plural.ts';
import type { AddCommand } from '../session.ts';

export const addHandout: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'handout <folder>',
    'Build the edition for learners, with solutions and hidden tests packed into an archive',
    (command) =>
      command
        .positional('folder', {
          type: 'string',
          demandOption: true,
          describe: 'A new folder, or an earlier hand-out to update',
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
        .example([
          ['$0 handout ../for-students', 'Include all tests'],
          ['$0 handout ../for-students --public-only', 'Include only the public tests (by default, the unit tests)'],
          ['$0 handout ../for-students --tasks 1,2,3', 'Include only three tasks'],
          ['$0 handout ../for-students --no-walkthroughs', 'Leave out how to write each step'],
        ]),
    async ({ folder, tasks: list, publicOnly, solutions, walkthroughs = true, package: isPackage }) => {
      const { root, cwd, terminal } = session;
      const tasks = await resolveTaskList(session, list);
      // Imported on demand because the starter generator takes half a second to load.
      const write = isPackage
        ? (await import('../../authoring/create-package.ts')).writeHandoutPackage
        : (await import('../../authoring/hand-out.ts')).writeHandout;
      const result = await write(root, tasks, resolve(cwd, folder), { publicOnly, solutions, walkthroughs });
      if ('problem' in result) throw new UsageError(result.problem);
      await warnOfLeftovers(session, tasks);
      await warnOfUnlistedSuites(
        session,
        tasks.map(({ id }) => id),
      );
      const { files, points, allPoints } = result;
      const tests =
        points === allPoints ? 'all tests in an archive' : `the public tests, worth ${points} of ${allPoints} points`;
      const next = isPackage
        ? 'Publish it with `npm publish`, or give learners the tarball from `npm pack`.'
        : 'Pack or commit it before you run the grader there, because that adds your own files.';
      terminal.print(
        wrap(
          `${folder} is ready to be handed out: ${files} files, with ${plural(tasks.length, 'task')} and ${tests}${walkthroughs ? '' : ', without walkthroughs'}. ${next}`,
          terminal.width,
        ),
      );
      finish(exitCodes.passed);
    },
  );
