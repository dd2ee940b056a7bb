import { resolve } from 'node:path';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import type { SiteSource } from '../../web/build/site/site-source.ts';
import { formatList, plural } from '../../../base/text/grammar.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { describeLostWork, reportOmittedPrerequisites, warnOfLeftovers } from '../actions/publishing-notices.ts';
import { resolveTaskList } from '../actions/resolve-tasks.ts';
import { warnOfUnlistedSuites } from '../actions/warn-of-unlisted-suites.ts';
import { publishedTasksOption, walkthroughsOption } from '../options.ts';
import { createCommandContext, type AddCommand, type CommandContext } from '../command-context.ts';
import { shutdownSignals } from '../terminal/interruptible.ts';

// Hand-outs get `templates/hand-out/omitted-command.ts.hbs` in place of this file, so no other file may import from `site`.

/** An uncommon port, because the site's service worker would also answer for the next program that uses it. */
const DEFAULT_PORT = 8317;
const MAX_PORT = 65_535;
const REFERENCES_WARNING =
  'The grader needs the minified reference solutions, so the site has them. They are packed, but anyone can unpack them.';

interface SourceOptions {
  readonly tasks: string | undefined;
  readonly from: string | undefined;
  readonly publicOnly: boolean | undefined;
  readonly solutions: boolean | undefined;
  readonly walkthroughs: boolean | undefined;
  readonly publicSource: boolean | undefined;
}

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'site <folder>',
    'Build the workbook as a static website, with an editor and the grader',
    (command) =>
      command
        .positional('folder', {
          type: 'string',
          demandOption: true,
          describe: 'A new folder, or an earlier site to update',
        })
        .option('tasks', publishedTasksOption)
        .option('public-only', { type: 'boolean', describe: 'Include only the public tests' })
        .option('solutions', {
          type: 'boolean',
          describe: 'Include readable solutions, as for self-study; by default, the site has none',
        })
        .option('walkthroughs', walkthroughsOption)
        .option('from', {
          type: 'string',
          requiresArg: true,
          describe: 'Use the tasks, tests and walkthroughs of this hand-out; --tasks chooses among its tasks',
        })
        .option('public-source', {
          type: 'boolean',
          describe: 'This workbook is public: include its solutions, and refuse to withhold anything',
        })
        .option('serve', { type: 'boolean', describe: 'Then preview the site on this machine, until Ctrl-C' })
        .option('port', {
          type: 'number',
          requiresArg: true,
          describe: `The preview's port (default: ${DEFAULT_PORT}); 0 picks a free one`,
        })
        .example([
          ['$0 site ../site --solutions --serve', 'Build a site for self-study, and preview it'],
          ['$0 site ../site --public-only', 'Include only the public tests'],
          ['$0 site ../site --tasks 1,2,3', 'Include only three tasks'],
          ['$0 site ../site --from ../for-students', 'Build the site of a hand-out'],
        ]),
    async ({ folder, serve, port, ...options }) => {
      if (folder === '') throw new UsageError('Name a folder for the site, such as `npx grade site ../site`.');
      if (port !== undefined && !serve) throw new UsageError('--port is the port of the preview. Add --serve.');
      if (port !== undefined && !(Number.isInteger(port) && port >= 0 && port <= MAX_PORT))
        throw new UsageError(`--port must be a whole number from 0 to ${MAX_PORT}.`);
      const { cwd, terminal } = context;
      const say = (text: string): void => terminal.print(wrap(text, terminal.width));
      const source = await addWithheldNames(context, await chooseSource(context, options));
      if (options.publicSource) await requireNothingWithheld(context, source);
      if (options.from === undefined) {
        await warnOfLeftovers(context, source.tasks);
        await warnOfUnlistedSuites(
          context,
          source.tasks.map(({ id }) => id),
        );
      }
      // Listening first reports a busy port before anything is written.
      const server = serve
        ? await (
            await import('../../web/build/site/serve-site.ts')
          ).serveSite(resolve(cwd, folder), port ?? DEFAULT_PORT)
        : null;
      try {
        terminal.status('Building the site…');
        const outcome = await (
          await import('../../web/build/site/write-site.ts')
        ).writeSite(source, resolve(cwd, folder));
        if (outcome.kind === 'has-work') throw new UsageError(describeLostWork(folder, outcome));
        say(`The site is in ${folder}: ${plural(outcome.files, 'file')}, with ${describeContents(source)}.`);
        if (!source.hasSolutions) say(REFERENCES_WARNING);
        reportOmittedPrerequisites(context, source.tasks);
        if (!server) say('Copy the folder to any static web host, or add --serve to preview it.');
        else await waitForShutdown(() => terminal.print([`Open ${server.url}`, 'Press Ctrl-C to stop.']));
      } finally {
        await server?.close();
      }
      finish(exitCodes.passed);
    },
  );

async function chooseSource(
  context: CommandContext,
  { tasks: list, from, publicOnly, solutions, walkthroughs, publicSource = false }: SourceOptions,
): Promise<SiteSource> {
  const { sourceOfHandout, sourceOfWorkbook } = await import('../../web/build/site/choose-source.ts');
  const wantsSolutions = solutions ?? publicSource;
  if (from === undefined) {
    const tasks = await resolveTaskList(context, list);
    const { mistakesForPublicTests } = await import('../actions/course-mistakes.ts');
    return sourceOfWorkbook(context.root, tasks, {
      publicOnly: publicOnly ?? false,
      solutions: wantsSolutions,
      walkthroughs: walkthroughs ?? true,
      adaptedMistakes: publicOnly ? await mistakesForPublicTests(context, tasks) : [],
    });
  }
  if (typeof from !== 'string') throw new UsageError('Give --from only once.');
  if (publicOnly !== undefined || walkthroughs !== undefined)
    throw new UsageError(
      'With --from, the hand-out decides which tests and walkthroughs the site has. Leave out --public-only and --no-walkthroughs.',
    );
  const source = await sourceOfHandout(context.root, resolve(context.cwd, from));
  if (solutions && !source.hasSolutions)
    throw new UsageError(
      `The hand-out in ${from} has no solutions. Build it with --solutions too, or leave that option out here.`,
    );
  const chosen = await resolveTaskList(
    createCommandContext({ ...context, root: source.workbook }, context.commands),
    list,
  );
  return {
    ...source,
    tasks: source.tasks.filter(({ id }) => chosen.some((task) => task.id === id)),
    hasSolutions: wantsSolutions && source.hasSolutions,
  };
}

/** Takes the names from the full workbook, because a hand-out doesn't list them, and an older one contains them. */
async function addWithheldNames(context: CommandContext, source: SiteSource): Promise<SiteSource> {
  const { withheldNamesOf } = await import('../../../teaching/handout/withheld-names.ts');
  return { ...source, withheldNames: withheldNamesOf((await context.loadTasks()).tasks, source.tasks) };
}

async function requireNothingWithheld(context: CommandContext, source: SiteSource): Promise<void> {
  const { findWithheld } = await import('../../web/build/site/find-withheld.ts');
  const withheld = findWithheld(source, await resolveTaskList(context, undefined));
  if (withheld.length === 0) return;
  throw new UsageError(
    `Nothing was written. The site withholds ${formatList(withheld)}, but anyone can read them in this public repository. ` +
      'Make the repository private, or build the site elsewhere and publish only its folder. See "Publishing" in grader/docs/SITE.md.',
  );
}

function describeContents({ tasks, hasSolutions, omitsWalkthroughs }: SiteSource): string {
  const tests = tasks.flatMap(({ manifest }) => manifest.tests);
  const lessons = `${plural(tasks.length, 'lesson')}${omitsWalkthroughs ? ' without walkthroughs' : ''}`;
  return `${lessons}, ${plural(tests.length, 'test')} and ${hasSolutions ? 'the' : 'no readable'} solutions`;
}

/** Calls `onReady` once Ctrl-C is handled. */
function waitForShutdown(onReady: () => void): Promise<void> {
  return new Promise((done) => {
    for (const signal of shutdownSignals) process.once(signal, () => done());
    onReady();
  });
}
