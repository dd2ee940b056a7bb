import { join } from 'node:path';
import { toSaveFailure } from '../../../learning/progress/task-store.ts';
import type { LoadProblem, Task } from '../../../grading/results/model.ts';
import type { PlayOptions } from '../../../learning/play/play-setup.ts';
import { parOf } from '../../../grading/workbook/puzzle.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { withPuzzle } from '../../../learning/play/temporary-task.ts';
import { writeFileWithParents } from '../../../base/system/replace-file.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { resolveFailedTask, resolveTask } from '../actions/resolve-tasks.ts';
import { reproduceFailedRun } from '../actions/failed-run.ts';
import { reportLoadError } from '../actions/run-tests.ts';
import { openPage } from '../actions/open-page.ts';
import { fuzzOption, taskArgument } from '../options.ts';
import { pickUnsolvedPuzzle, listPuzzles, puzzleForLearner, requirePuzzle } from './puzzle.ts';
import { requirePlayable, resolveRunSetup } from '../actions/playable.ts';
import { printMessage } from '../terminal/print-message.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';

const EXAMPLE = 'npx grade play task-05';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'play [task]',
    'Watch your cluster run in the browser, and break it by hand',
    (command) =>
      command
        .positional('task', taskArgument)
        .option('failure', {
          type: 'boolean',
          conflicts: 'puzzle',
          describe: 'Open the last failing run, just before the failure',
        })
        .option('fuzz', { ...fuzzOption, conflicts: ['puzzle', 'servers', 'byzantine'] })
        .option('servers', {
          type: 'number',
          requiresArg: true,
          conflicts: ['failure', 'puzzle'],
          describe: 'Number of servers (default: depends on the protocol)',
        })
        .option('byzantine', {
          alias: 'liar',
          type: 'string',
          requiresArg: true,
          conflicts: ['failure', 'puzzle'],
          describe: 'Make this server Byzantine; you choose which peers get conflicting messages',
        })
        .option('puzzle', {
          type: 'string',
          describe: 'Make a buggy cluster violate a rule; takes a puzzle name (default: the next unsolved puzzle)',
        })
        .option('list', {
          type: 'boolean',
          default: false,
          describe: 'List the puzzles, easiest first, and mark the solved ones',
        })
        .epilogue(
          'The page reports a stall after 600 simulated ms without progress, or 1,200 after a fault. Code with ' +
            'longer timeouts may still recover. Firing a timer moves the clock to its due time.',
        )
        .example([
          ['$0 play task-05', 'Watch your servers run, and crash one'],
          ['$0 play task-05 --failure', 'Open the last failing run'],
          ['$0 play task-20 --byzantine S1', 'Run four validators, one of them Byzantine'],
          ['$0 play --puzzle', 'Play the next unsolved puzzle; it needs no code'],
          ['$0 play task-05 --puzzle', 'Play a puzzle about elections'],
        ]),
    async (args) => {
      const resolvePlayable = async (): Promise<Task> => {
        const task = await resolveFailedTask(context, args, EXAMPLE);
        await requirePlayable(context, task);
        return task;
      };
      // Puzzles don't default to the last task: without a name, those of all tasks count.
      const named = args.task === undefined ? undefined : await resolvePlayable();
      if (args.list) {
        await listPuzzles(context, named);
        return finish(exitCodes.passed);
      }
      if (args.puzzle !== undefined) return finish(await playPuzzle(context, args.puzzle, named));
      const task = named ?? (await resolvePlayable());
      if (args.failure === true || args.fuzz === true) return finish(await playFailure(context, task));
      // The cluster setup from `--servers` and `--byzantine`.
      const runSetup = await resolveRunSetup(context, task, args);
      return finish(await play(context, task, { ...(runSetup && { runSetup }) }));
    },
  );

/** Opens the play page on the last failing run, just before the failure. */
export async function playFailure(context: CommandContext, task: Task): Promise<ExitCode> {
  const start = await reproduceFailedRun(context, task);
  return typeof start === 'number' ? start : play(context, task, start);
}

async function playPuzzle(context: CommandContext, name: string, task: Task | undefined): Promise<ExitCode> {
  const puzzle = name === '' ? await pickUnsolvedPuzzle(context, task) : await requirePuzzle(context, name, task);
  if (typeof puzzle === 'string') {
    printMessage(context, puzzle);
    return exitCodes.passed;
  }
  const puzzleTask = task ?? (await resolveTask(context, puzzle.task, EXAMPLE));
  const options = { puzzle: await puzzleForLearner(context, puzzleTask, puzzle) };
  return withPuzzle(puzzleTask, puzzle, (mutatedTask) => play(context, mutatedTask, options));
}

async function play(context: CommandContext, task: Task, start: PlayOptions = {}): Promise<ExitCode> {
  const { root, terminal, toolkit } = context;
  // Imported on demand because it loads the compiler.
  const { renderPlay } = await import('../../web/build/play/play-page.ts');
  const page: string | LoadProblem = await renderPlay(root, task, toolkit, start);
  if (typeof page !== 'string') return reportLoadError(context, page);
  const file = join(root, '.grade', 'play', `${pageName(task, start)}.html`);
  const relativePath = escapeText(shownPath(context, file));
  try {
    await writeFileWithParents(file, page);
  } catch (error) {
    terminal.note(escapeText(toSaveFailure('The play page was not saved', relativePath, error).sentence));
    return exitCodes.graderError;
  }
  const isOpen = await openPage(file, process.env);
  const { puzzle, failed } = start;
  // A puzzle's par is the number of steps in its stored solution.
  const subject = puzzle
    ? `The puzzle \`${puzzle.name}\`, par ${parOf(puzzle)},`
    : failed
      ? 'Your failing run'
      : 'Your cluster';
  terminal.print([
    isOpen
      ? `${subject} is open in your browser: ${relativePath}`
      : `${subject} is ready, but no browser could be opened. Open this file in a browser: ${relativePath}`,
  ]);
  return exitCodes.passed;
}

/**
 * Each puzzle and cluster has its own page, so that a reload of its tab finds it again. The task's id alone names the
 * page that the report links to.
 */
function pageName(task: Task, { puzzle, failed, runSetup }: PlayOptions): string {
  if (puzzle) return `puzzle-${puzzle.name.replaceAll(/[^\p{L}\p{N}-]/gu, '_')}`;
  const { servers, adversaries = {} } = runSetup ?? {};
  return [
    shortId(task.id),
    failed ? 'failure' : 'cluster',
    ...(servers === undefined ? [] : [`of-${servers}`]),
    ...Object.keys(adversaries).map((server) => `byzantine-${server}`),
  ].join('-');
}
