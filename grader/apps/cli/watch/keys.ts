import { readSubmissions } from '../../../learning/progress/changed-files.ts';
import { describeDesign } from '../../../grading/workbook/solutions.ts';
import { run } from '../../../grading/runner/node-runner.ts';
import { readProgress, selectTaskIfNoneInProgress } from '../../../learning/progress/progress.ts';
import { coreFirst } from '../../../learning/study/next-question.ts';
import { readQuestions } from '../../../learning/study/questions.ts';
import type { Task } from '../../../grading/results/model.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { debugLines, overviewLines } from '../../../learning/report/terminal/watch-lines.ts';
import { cut, padTo, widthOf, wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { withheldPointsOf } from '../../../grading/results/points.ts';
import { nextTask, taskStatuses } from '../../../learning/progress/task-status.ts';
import type { Confirmation } from '../terminal/prompt.ts';
import { addDiagnoses } from '../../../grading/pipeline/add-diagnoses.ts';
import { keepGradedFiles, restoreOffer } from '../actions/work-backups.ts';
import { nextHint } from '../commands/hint.ts';
import { runDrill } from '../commands/interview.ts';
import { saveResult } from '../actions/save-result.ts';
import { readMap } from '../commands/map.ts';
import { playFailure } from '../commands/play.ts';
import { explainUnplayable, isPlayable } from '../actions/playable.ts';
import { resetTasks } from '../commands/reset.ts';
import { createRunStatus } from '../terminal/run-status.ts';
import { requireDesigns, showSolution, whyHidden } from '../commands/solution.ts';
import { ESCAPE, reportOptions } from '../terminal/terminal.ts';
import type { WatchSession } from './watch-session.ts';
import { createDeferredKey } from './deferred-key.ts';
import { resolveTask } from '../actions/resolve-tasks.ts';
import { BACK_HELP, message, question } from './watch-screen.ts';
import { CTRL_C, isUrgent, type WatchEvent, type WatchContext } from './watch-context.ts';
import { countedTasks } from '../../../grading/workbook/task-names.ts';
import { withPlaceInLesson } from '../../../learning/study/place-in-lesson.ts';

const BACKSPACE = '\u007f';

/** The result of handling an event: a task to switch to, an exit code, or null to keep watching. */
export type WatchOutcome = Task | ExitCode | null;

type KeyAction = (watchContext: WatchContext, watchSession: WatchSession) => Promise<WatchOutcome> | WatchOutcome;

/** The keyboard shortcuts of watch mode. Other keys are ignored. */
export const keyActions: Readonly<Record<string, KeyAction | undefined>> = {
  n: goToNextTask,
  m: async (_, { screen }) => {
    await screen.turnPage();
    return null;
  },
  [ESCAPE]: async (_, { screen }) => {
    await screen.goBack();
    return null;
  },
  h: async ({ context, inbox }, { task, screen }) => {
    const notes: string[] = [];
    const format = await nextHint(captureOutput(context, notes), task, false, true);
    const options = reportOptions(context.root, context.terminal);
    await screen.respond({
      name: 'the hint',
      lines: () => [...format(options), ...notes.flatMap((note) => wrap(note, options.width))],
    });
    // The learner pressed these before this hint appeared, so the next one would replace it unread.
    inbox.drop((event) => event.kind === 'key' && event.key === 'h');
    return null;
  },
  l: async ({ context }, { task, screen }) => {
    const { list, rows, notes } = await readMap(context);
    const title = [...list.slice(0, 1), `Key g goes to a task of your choice. ${BACK_HELP}`];
    const body = [...list.slice(1).filter(Boolean), ...notes.flatMap((note) => wrap(note, context.terminal.width))];
    await screen.showList({ title, body, currentRow: rows.get(task.id) });
    return null;
  },
  g: chooseTask,
  c: gradeAll,
  r: async (_, { grade }) => {
    await grade('again');
    return null;
  },
  d: async (_, { lastResult, screen }) => {
    const [result] = lastResult()?.tasks ?? [];
    await screen.respond(message(result ? debugLines(result) : ['Nothing has been graded yet.']));
    return null;
  },
  p: async ({ context }, { task, screen }) => {
    const lines: string[] = [];
    if (isPlayable(task)) await playFailure(captureOutput(context, lines), task);
    else lines.push(await explainUnplayable(context, task));
    await screen.respond(message(lines));
    return null;
  },
  i: practiseInterviewQuestions,
  s: chooseAndShowSolution,
  x: reset,
  q: () => exitCodes.passed,
  [CTRL_C]: () => exitCodes.interrupted,
};

async function goToNextTask(
  { context }: WatchContext,
  { task, grade, hasChanged, screen }: WatchSession,
): Promise<WatchOutcome> {
  const [{ tasks }, progress] = await Promise.all([context.loadTasks(), readProgress(context.root)]);
  const found = nextTask(taskStatuses(tasks, progress), task);
  if (found) return found.task;
  const others = countedTasks(tasks).filter(({ id }) => id !== task.id);
  const lines = [
    withheldPointsOf(others) > 0 ? 'All other tasks pass their public tests.' : 'All other tasks are solved.',
  ];
  // This key may have aborted a run, which must then be repeated.
  if (await hasChanged()) await grade('again', lines);
  else await screen.respond(message(lines));
  return null;
}

async function chooseTask({ context, inbox }: WatchContext, { task, screen }: WatchSession): Promise<WatchOutcome> {
  const answer = await readLine({ context, inbox }, "Type a task's number or name, then Enter: ");
  const chosen = answer?.trim() ? await resolveTask(context, answer.trim(), '7') : task;
  if (chosen.id === task.id) {
    await screen.respond(message([]));
    return null;
  }
  await selectTaskIfNoneInProgress(context.root, (await context.loadTasks()).tasks, chosen);
  return chosen;
}

async function gradeAll(
  { context, watchOptions, inbox }: WatchContext,
  { task, screen }: WatchSession,
): Promise<WatchOutcome> {
  const { root, toolkit, terminal } = context;
  const tasks = countedTasks((await context.loadTasks()).tasks);
  const { options, limits, host } = watchOptions;
  const { contents, hashes } = await readSubmissions(tasks);
  terminal.status('all tasks  starting');
  const status = createRunStatus(terminal, tasks);
  const deferredKey = createDeferredKey(inbox);
  const result = await inbox.runUntil(
    isUrgent,
    (signal) =>
      run({
        root,
        tasks,
        options,
        toolkit,
        signal,
        onTest: status.onTest,
        ...(limits && { limits }),
        ...(host && { host }),
      }),
    () => deferredKey.collect(status),
  );
  terminal.status(null);
  if (!host) await keepGradedFiles(context, tasks, contents, result.tasks);
  if (result.interrupted) return null;
  const withDiagnoses = await addDiagnoses(result, { root, onProblem: terminal.note });
  const body = overviewLines(withDiagnoses, reportOptions(root, terminal));
  const currentRow = body[result.tasks.findIndex((graded) => graded.task === task.id)];
  await screen.showList({ title: host ? [] : await restoreOffer(context), body: [...body, BACK_HELP], currentRow });
  await saveResult(context, await withPlaceInLesson(context, withDiagnoses, hashes), hashes);
  deferredKey.release();
  return null;
}

async function reset(
  { context, inbox }: WatchContext,
  { task, grade, hasChanged, screen }: WatchSession,
): Promise<WatchOutcome> {
  const lines: string[] = [];
  let answered: Confirmation = 'no';
  const askByKey = async (text: string): Promise<Confirmation> => {
    await screen.respond(question(text.trimEnd().split('\n')));
    const key = await takeKey(inbox);
    answered = key === null ? 'interrupted' : key.toLowerCase() === 'y' ? 'yes' : 'no';
    return answered;
  };
  await resetTasks(captureOutput(context, lines), [task.id], false, askByKey);
  // Regrade if the file was reset or this key aborted a run. That clears the screen, so the messages go below the new
  // report.
  if (await hasChanged()) await grade(isYes(answered) ? 'reset' : 'again', lines);
  else await screen.respond(message(lines));
  return null;
}

async function practiseInterviewQuestions(
  { context, inbox }: WatchContext,
  { task, keyHelp, screen }: WatchSession,
): Promise<WatchOutcome> {
  const { terminal } = context;
  screen.clear();
  await runDrill(context, { questions: coreFirst(await readQuestions([task])) }, async (prompt, isComplete) => {
    terminal.note(prompt.trimEnd());
    const text = await readLine({ context, inbox }, '  ', isComplete);
    return text === null ? { kind: 'interrupted' } : { kind: 'line', text };
  });
  terminal.print(['', BACK_HELP, ...keyHelp()]);
  return null;
}

/** Lets the user pick a solution by number and shows it. If the task is unsolved, prints why it is hidden. */
async function chooseAndShowSolution(
  { context, inbox }: WatchContext,
  { task, screen }: WatchSession,
): Promise<WatchOutcome> {
  const { root, terminal } = context;
  const designs = [...requireDesigns(root, task)];
  const refusal = await whyHidden(root, task, false);
  if (refusal !== null) {
    await screen.respond(message(wrap(refusal, terminal.width)));
    return null;
  }
  const nameWidth = Math.max(...designs.map(([name]) => widthOf(name)));
  const choices = designs.map(([name, file], i) =>
    cut(
      escapeText(`  ${i + 1} ${padTo(name, nameWidth)}  ${describeDesign(root, name, file)}`.trimEnd()),
      terminal.width,
    ),
  );
  await screen.respond(question([...choices, 'Which one? Press its number.']));
  const chosen = designs[Number(await takeKey(inbox)) - 1]?.[0];
  if (chosen === undefined) return null;
  const lines: string[] = [];
  await showSolution(captureOutput(context, lines), task, { design: chosen, reveal: false });
  await screen.showList({ title: [BACK_HELP], body: lines, currentRow: undefined });
  return null;
}

/** Reads keys up to Enter, and echoes them after `prompt` in the status line. Returns null if it is interrupted. */
async function readLine(
  { context: { terminal }, inbox }: Pick<WatchContext, 'context' | 'inbox'>,
  prompt: string,
  isComplete?: (text: string) => boolean,
): Promise<string | null> {
  let text = '';
  for (;;) {
    terminal.status(prompt + text);
    const key = await takeKey(inbox);
    if (key !== null && key !== '\r') text = key === BACKSPACE ? text.slice(0, -1) : text + key;
    if (key !== null && key !== '\r' && !isComplete?.(text)) continue;
    terminal.status(null);
    return key === null ? null : text;
  }
}

/** Waits for a key. On Escape, Ctrl-C or a signal, returns null and requeues the event for the main loop. */
async function takeKey(inbox: WatchContext['inbox']): Promise<string | null> {
  const event = await inbox.take(isKeyOrSignal);
  if (event.kind === 'key' && event.key !== CTRL_C && event.key !== ESCAPE) return event.key;
  inbox.put(event);
  return null;
}

function isYes(answer: Confirmation): boolean {
  return answer === 'yes';
}

function isKeyOrSignal(event: WatchEvent): event is Extract<WatchEvent, { kind: 'key' | 'signal' }> {
  return event.kind === 'key' || event.kind === 'signal';
}

/** Returns a context whose `print` and `note` append to `lines` instead of writing to the terminal. */
function captureOutput(context: WatchContext['context'], lines: string[]): WatchContext['context'] {
  const print = (more: readonly string[]): void => void lines.push(...more);
  return { ...context, terminal: { ...context.terminal, print, note: (line) => print([line]) } };
}
