import { designsIn } from '../../workbook/designs-in.ts';
import { run } from '../../runner/run.ts';
import { readProgress } from '../../progress/progress.ts';
import { readQuestions } from '../../study/questions.ts';
import type { Task } from '../../results/model.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { designLines } from '../../report/terminal/solution-lines.ts';
import { debugLines, overviewLines } from '../../report/terminal/watch-lines.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import { nextTask, standingsOf } from '../../progress/task-standing.ts';
import type { Answer } from '../terminal/ask.ts';
import { diagnosed } from '../actions/diagnosed.ts';
import { hintAt } from '../commands/hint.ts';
import { practise } from '../commands/interview.ts';
import { keep } from '../actions/keep.ts';
import { showMap } from '../commands/map.ts';
import { playFailure } from '../commands/play.ts';
import { whyUnplayable } from '../actions/playable.ts';
import { resetTasks } from '../commands/reset.ts';
import { statusWriter } from '../actions/run-watched.ts';
import { showSolution } from '../commands/solution.ts';
import { reportOptions } from '../terminal/terminal.ts';
import type { Desk } from './desk.ts';
import { CTRL_C, isUrgent, type Happening, type Place } from './place.ts';

const BACKSPACE = '\u007f';

/** What a key leads to: another task, the end, or that one waits on. */
export type Outcome = Task | ExitCode | null;

type Action = (place: Place, desk: Desk) => Promise<Outcome> | Outcome;

/** What each key does; any other does nothing. */
export const actions: Readonly<Record<string, Action | undefined>> = {
  n: next,
  h: async ({ session }, { task }) => {
    session.terminal.print(['']);
    await hintAt(session, task, false, true);
    return null;
  },
  l: async ({ session }, { show }) => {
    const lines: string[] = [];
    await showMap(hearing(session, lines));
    show(lines);
    return null;
  },
  c: checkAll,
  r: async (_, { grade }) => {
    await grade('again');
    return null;
  },
  d: ({ session }, { last }) => {
    const [result] = last()?.tasks ?? [];
    session.terminal.print(['', ...(result ? debugLines(result, session.root) : ['Nothing has been graded yet.'])]);
    return null;
  },
  p: async ({ session }, { task }) => {
    const refusal = whyUnplayable(task);
    session.terminal.print(['', ...(refusal === undefined ? [] : [refusal])]);
    if (refusal === undefined) await playFailure(session, task);
    return null;
  },
  i: drillTask,
  s: showDesign,
  x: reset,
  q: () => exitCodes.passed,
  [CTRL_C]: () => exitCodes.interrupted,
};

async function next({ session }: Place, { task, grade, hasChanged }: Desk): Promise<Outcome> {
  const [{ tasks }, progress] = await Promise.all([session.loadTasks(), readProgress(session.root)]);
  const found = nextTask(standingsOf(tasks, progress), task);
  if (found) return found.task;
  const lines = ['All other tasks are solved.'];
  // The key may have ended a run.
  if (await hasChanged()) await grade('again', lines);
  else session.terminal.print(['', ...lines]);
  return null;
}

async function checkAll({ session, how, inbox }: Place, { show }: Desk): Promise<Outcome> {
  const { root, toolkit, terminal } = session;
  const { tasks } = await session.loadTasks();
  const { options, limits, host } = how;
  terminal.status('all tasks  starting');
  const result = await inbox.until(isUrgent, (signal) =>
    run({
      root,
      tasks,
      options,
      toolkit,
      signal,
      onTest: statusWriter(terminal, tasks),
      ...(limits && { limits }),
      ...(host && { host }),
    }),
  );
  terminal.status(null);
  if (result.interrupted) return null;
  const told = await diagnosed(session, result);
  show(overviewLines(told, reportOptions(root, terminal)));
  await keep(session, told);
  return null;
}

async function reset({ session, inbox }: Place, { task, grade, hasChanged }: Desk): Promise<Outcome> {
  const lines: string[] = [];
  let answered: Answer = 'no';
  const askByKey = async (question: string): Promise<Answer> => {
    session.terminal.note(`\n${question.trimEnd()}`);
    const key = await takeKey(inbox);
    answered = key === null ? 'interrupted' : key.toLowerCase() === 'y' ? 'yes' : 'no';
    return answered;
  };
  await resetTasks(hearing(session, lines), [task.id], false, askByKey);
  // The key may have ended a run. What was said is wanted below the new report, and not above an empty screen.
  if (await hasChanged()) await grade(saysYes(answered) ? 'reset' : 'again', lines);
  else session.terminal.print(['', ...lines]);
  return null;
}

async function drillTask({ session, inbox }: Place, { task, keys }: Desk): Promise<Outcome> {
  const { terminal } = session;
  terminal.clear();
  await practise(session, await readQuestions([task]), async (question, isWhole) => {
    terminal.note(question.trimEnd());
    for (let text = ''; ; terminal.status(`  ${text}`)) {
      const key = await takeKey(inbox);
      if (key === null) return { kind: 'interrupted' };
      if (key !== '\r') text = key === BACKSPACE ? text.slice(0, -1) : text + key;
      if (key !== '\r' && !isWhole?.(text)) continue;
      terminal.status(null);
      return { kind: 'line', text };
    }
  });
  terminal.print(['', ...keys()]);
  return null;
}

/** One of the designs that are right, chosen by its number. Before the task is solved, it says so instead. */
async function showDesign({ session, inbox }: Place, { task, show }: Desk): Promise<Outcome> {
  const { root, terminal } = session;
  const names = [...(designsIn(root, task.id)?.keys() ?? [])];
  const lines: string[] = [];
  const tell = (design: string | undefined): Promise<ExitCode> =>
    showSolution(hearing(session, lines), task, { design, reveal: false }, designLines);
  if ((await tell(undefined)) !== exitCodes.passed) {
    terminal.print(['', ...lines]);
    return null;
  }
  terminal.print([
    '',
    ...wrap(`Which one? ${names.map((name, i) => `${i + 1}\u00a0${name}`).join('  ')}`, terminal.width).map((line) =>
      line.replaceAll('\u00a0', ' '),
    ),
  ]);
  const chosen = names[Number(await takeKey(inbox)) - 1];
  if (chosen === undefined) return null;
  lines.length = 0;
  await tell(chosen);
  show(lines);
  return null;
}

/** The next key that is pressed; null where somebody ends it all, which is left for the desk to hear. */
async function takeKey(inbox: Place['inbox']): Promise<string | null> {
  const happening = await inbox.take(isAnswer);
  if (happening.kind === 'key' && happening.key !== CTRL_C) return happening.key;
  inbox.put(happening);
  return null;
}

function saysYes(answer: Answer): boolean {
  return answer === 'yes';
}

function isAnswer(happening: Happening): happening is Exclude<Happening, { kind: 'saved' | 'around' }> {
  return happening.kind === 'key' || happening.kind === 'signal';
}

/** The same session, with what it prints put down. */
function hearing(session: Place['session'], lines: string[]): Place['session'] {
  const print = (more: readonly string[]): void => void lines.push(...more);
  return { ...session, terminal: { ...session.terminal, print } };
}
