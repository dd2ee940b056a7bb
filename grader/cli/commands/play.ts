import { join } from 'node:path';
import { notKept } from '../../progress/kept-by-task.ts';
import type { LoadProblem, Task } from '../../results/model.ts';
import type { PlayedFrom } from '../../play/compile-play.ts';
import { parOf } from '../../workbook/puzzle.ts';
import { withPuzzle } from '../../play/with-puzzle.ts';
import { placeFile } from '../../support/replace-file.ts';
import { escapeText } from '../../support/escape.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { UsageError } from '../../support/usage-error.ts';
import { chosenTask } from '../actions/chosen-tasks.ts';
import { failedRun } from '../actions/failed-run.ts';
import { notLoaded } from '../actions/not-loaded.ts';
import { openPage } from '../actions/open-page.ts';
import { drawnPuzzle, listPuzzles, puzzleNamed } from './puzzle.ts';
import { refuseUnplayable, stageWith } from '../actions/playable.ts';
import { say } from '../terminal/say.ts';
import type { AddCommand, Session } from '../session.ts';
import { shownPath } from '../terminal/shown-path.ts';

const EXAMPLE = 'grade play task-05';

export const addPlay: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'play [task]',
    'Step through your cluster in the browser, controlling messages, timers and crashes',
    (command) =>
      command
        .positional('task', { type: 'string', describe: 'Task number, name or folder' })
        .option('failure', {
          type: 'boolean',
          conflicts: 'puzzle',
          describe: 'Open the last failing run, just before the failure',
        })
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
          describe: 'Make a buggy cluster violate a rule; takes a puzzle name (default: a random unsolved puzzle)',
        })
        .option('list', { type: 'boolean', default: false, describe: 'List the puzzles and mark the solved ones' })
        .example([
          ['$0 play task-05', 'Control the network while your servers hold elections'],
          ['$0 play task-05 --failure', 'Open the last failing run'],
          ['$0 play task-20 --byzantine S1', 'Run four validators, one of them Byzantine'],
          ['$0 play --puzzle', 'Play a puzzle for a task that you have solved'],
          ['$0 play task-05 --puzzle', 'Play a puzzle about elections'],
        ]),
    async (args) => {
      const task = args.task === undefined ? undefined : await chosenTask(session, args.task, EXAMPLE);
      if (task) refuseUnplayable(task);
      if (args.list) {
        await listPuzzles(session, task);
        return finish(exitCodes.passed);
      }
      if (args.puzzle !== undefined) return finish(await playPuzzle(session, args.puzzle, task));
      if (!task)
        throw new UsageError(`Name a task, such as \`${EXAMPLE}\`, or play a puzzle: \`grade play --puzzle\`.`);
      if (args.failure === true) return finish(await playFailure(session, task));
      const stage = stageWith(task, args);
      return finish(await play(session, task, { ...(stage && { stage }) }));
    },
  );

/** Begins with the run that failed last, just before it goes wrong. */
export async function playFailure(session: Session, task: Task): Promise<ExitCode> {
  const from = await failedRun(session, task);
  return typeof from === 'number' ? from : play(session, task, from);
}

async function playPuzzle(session: Session, name: string, task: Task | undefined): Promise<ExitCode> {
  const puzzle = name === '' ? await drawnPuzzle(session, task) : await puzzleNamed(session, name, task);
  if (typeof puzzle === 'string') {
    say(session, puzzle);
    return exitCodes.passed;
  }
  const about = task ?? (await chosenTask(session, puzzle.task, EXAMPLE));
  return withPuzzle(about, puzzle, (planted) => play(session, planted, { puzzle }));
}

async function play(session: Session, task: Task, from: PlayedFrom = {}): Promise<ExitCode> {
  const { root, terminal, toolkit } = session;
  // With the compiler, which no other command should wait for.
  const { renderPlay } = await import('../../play/play-page.ts');
  const page: string | LoadProblem = await renderPlay(root, task, toolkit, from);
  if (typeof page !== 'string') return notLoaded(session, page);
  const file = join(root, '.grade', 'play.html');
  const shown = escapeText(shownPath(session, file));
  try {
    await placeFile(file, page);
  } catch (error) {
    terminal.note(escapeText(notKept('The play page was not saved', shown, error).sentence));
    return exitCodes.graderError;
  }
  const isOpen = await openPage(file, process.env);
  const { puzzle, failed } = from;
  const what = puzzle
    ? `The puzzle \`${puzzle.name}\`, par ${parOf(puzzle)},`
    : failed
      ? 'Your failing run'
      : 'Your cluster';
  terminal.print([
    isOpen
      ? `${what} is open in your browser: ${shown}`
      : `${what} is ready, but no browser could be opened. Open this file in a browser: ${shown}`,
  ]);
  return exitCodes.passed;
}
