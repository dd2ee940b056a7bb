import { basename } from 'node:path';
import { capitalize, plural } from '../../../base/text/grammar.ts';
import { isEndlessLoop } from '../../../harness/cluster/code-error.ts';
import { isSolved, isNotWritten, CRASH_OR_LIMIT_VERDICTS } from '../../../grading/results/verdicts.ts';
import type { RunResult, Task, TaskResult, TestResult, Verdict } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { paragraphBlocks } from './layout/blocks.ts';
import { paginate, rowsOf, SHOWS_MORE, type WindowSize } from './layout/pages.ts';
import type { Paint, ReportOptions } from './layout/paint.ts';
import { runView } from '../views/view.ts';
import { withheldPointsText } from '../views/result-notices.ts';
import { padTo, widthOf, wrap, wrapAfter } from './layout/wrap.ts';
import { testsSoFar } from '../../../grading/results/lesson-steps.ts';
import { investigationsOf } from '../views/next-view.ts';

/** The reason that watch mode graded a task. `first` is the grading at startup, and `again` a requested rerun. */
export type GradingTrigger =
  | { readonly kind: 'first' | 'again' | 'dependency-changed' | 'reset' | 'deleted' }
  /** `lines` counts the lines changed since the last grading; null if the file is too large to diff. */
  | { readonly kind: 'saved'; readonly lines: number | null };

/** Formats the header: the trigger and, once grading has finished, its duration. */
export function triggerLine(task: Task, trigger: GradingTrigger, tookMs: number | null): string {
  const took = tookMs === null || trigger.kind === 'deleted' ? '' : `: graded in ${(tookMs / 1000).toFixed(2)} s`;
  return `${describeTrigger(task, trigger)}${took}`;
}

/** Formats the header above the previous screen, while a grading runs. */
export function regradingLine(task: Task, trigger: GradingTrigger): string {
  return `${describeTrigger(task, trigger)}: grading… The screen below is old.`;
}

function describeTrigger({ submission }: Task, trigger: GradingTrigger): string {
  const file = escapeText(basename(submission));
  switch (trigger.kind) {
    case 'first':
      return file;
    case 'again':
      return `${file} rerun`;
    case 'dependency-changed':
      return `${file} rerun, because its grading files changed`;
    case 'reset':
      return `${file} reset`;
    case 'deleted':
      return `${file} was deleted`;
    case 'saved':
      return `${file} saved${describeChangedLines(trigger.lines)}`;
  }
}

/** Each test's last conclusive verdict, keyed by test name. */
export type KnownVerdicts = ReadonlyMap<string, Verdict | 'not-written'>;

/** Whether the verdict reflects the learner's code. */
export function isConclusive({ verdict }: Pick<TestResult, 'verdict'>): boolean {
  return verdict !== 'not-run' && verdict !== 'grader-error';
}

/** A change in a test's verdict. `passes` applies to tests of previously unwritten code. */
type VerdictChange = 'fixed' | 'passes' | 'broken';
type TestOutcome = Pick<TestResult, 'verdict' | 'failure'>;

/** Classifies a verdict against the previous one. Returns null if there is nothing to report. */
function classifyChange(before: Verdict | 'not-written' | undefined, test: TestOutcome): VerdictChange | null {
  if (before === undefined || !isConclusive(test) || isNotWritten(test)) return null;
  if (before === 'not-written') return test.verdict === 'pass' ? 'passes' : null;
  if (test.verdict === 'pass') return before === 'pass' ? null : 'fixed';
  return before === 'pass' ? 'broken' : null;
}

/** Formats a live update for a test that has passed. Returns no lines if it passed `before`, or never ran. */
export function newPassLines(
  before: Verdict | 'not-written' | undefined,
  title: string,
  { width, paint }: ReportOptions,
): readonly string[] {
  const change = classifyChange(before, { verdict: 'pass' });
  if (change === null) return [];
  return wrapAfter(`  ${paint.good('✓')} `, `${change}: ${escapeText(title)}`, width, '    ');
}

function describeChangedLines(lines: number | null): string {
  if (lines === null) return '';
  return lines === 0 ? ', nothing changed' : `, ${plural(lines, 'line')} changed`;
}

/** The data for the footer below a report. */
export interface WatchFooter {
  readonly result: TaskResult;
  /** Verdicts of the previous run. */
  readonly before: KnownVerdicts;
  /** The reason for polling the file, or null if file system events are used. */
  readonly whyPolled: string | null;
}

export function watchFooterLines(
  { result, before, whyPolled }: WatchFooter,
  { width, paint }: ReportOptions,
): readonly string[] {
  const { tests } = result;
  const stopped = tests.filter(
    ({ verdict, failure }) => CRASH_OR_LIMIT_VERDICTS.has(verdict) && !isEndlessLoop(failure),
  );
  const count = (change: VerdictChange): number =>
    tests.filter((test) => classifyChange(before.get(test.name), test) === change).length;
  const [fixed, passing] = [count('fixed'), count('passes')];
  // A later step's test may have passed by chance, and fail now although the new code is correct.
  const broken = result.isPlannedFailure || hasNoFailure(result) ? 0 : count('broken');
  const changes = [
    ...(fixed > 0 ? [`${plural(fixed, 'test')} fixed`] : []),
    // A solved task already has its own message.
    ...(passing > 0 && !isSolved(result)
      ? [passing === 1 ? 'one more test passes' : `${passing} more tests pass`]
      : []),
    ...(broken > 0 ? [`${plural(broken, 'test')} broken`] : []),
  ];
  const sentences = [
    ...(changes.length > 0 ? [`${capitalize(changes.join(', '))}.`] : []),
    ...(stopped.length > 0
      ? [
          `${stopped.length === 1 ? 'One test' : `${stopped.length} tests`} did not finish, so the process was killed. Your next save uses a new process.`,
        ]
      : []),
    ...(whyPolled === null ? [] : [`Your file is checked five times a second, ${whyPolled}.`]),
  ];
  return sentences.flatMap((sentence) =>
    wrap(escapeText(sentence), width).map(broken > 0 || stopped.length > 0 ? paint.warn : paint.good),
  );
}

/** `open` means that the task is unsolved, but only because some functions are not written yet. */
type TaskState = 'failing' | 'open' | 'solved';

/** Key bindings, with the task states in which each is shown. */
const keys: readonly (readonly [key: string, does: string, when?: readonly TaskState[]])[] = [
  ['n', 'next'],
  ['h', 'hint', ['failing']],
  ['i', 'interview', ['solved']],
  ['s', 'designs', ['solved']],
  ['l', 'list'],
  ['c', 'check all'],
  ['r', 'rerun'],
  ['d', 'debug', ['failing']],
  ['p', 'play', ['failing']],
  ['x', 'reset', ['failing', 'open']],
  ['q', 'quit'],
];

const KEY_GAP = '  ';

/**
 * Formats the key bindings that are relevant to the result. An unwritten step has hints only if it has a walkthrough.
 * `hasWalkthrough` parses the lesson, so it is called only when needed.
 */
export function keyLines(
  result: TaskResult | undefined,
  { width, paint }: ReportOptions,
  hasWalkthrough: (result: TaskResult) => boolean = () => false,
  hasDesigns: boolean = true,
): readonly string[] {
  const status = result && isSolved(result) ? 'solved' : result && hasNoFailure(result) ? 'open' : 'failing';
  const available = keys.filter(([key]) => key !== 's' || hasDesigns);
  const shown = available.filter(
    ([key, , when]) => (when?.includes(status) ?? true) || (key === 'h' && result && hasWalkthrough(result)),
  );
  const rows: (typeof shown)[] = [];
  const lengthOf = (row: typeof shown): number => row.map(([key, does]) => `${key} ${does}`).join(KEY_GAP).length;
  for (const binding of shown) {
    const last = rows.at(-1);
    if (last && lengthOf([...last, binding]) <= width) last.push(binding);
    else rows.push([binding]);
  }
  return rows.map((row) => row.map(([key, does]) => `${paint.strong(key)} ${paint.dim(does)}`).join(KEY_GAP));
}

function hasNoFailure(result: TaskResult): boolean {
  return !result.problem && testsSoFar(result).every((test) => test.verdict === 'pass' || isNotWritten(test));
}

/**
 * Splits a list of tasks into pages, unless it fits the window. Each page has the list's `title` and the `footer`. The
 * page with the line `currentRow` comes first.
 */
export function listPages(
  { title, body, footer }: Readonly<Record<'title' | 'body' | 'footer', readonly string[]>>,
  currentRow: string | undefined,
  size: WindowSize,
  paint: Paint,
): readonly (readonly string[])[] {
  const whole = [...title, ...body, '', ...footer];
  if (rowsOf(whole, size) <= size.rows) return [whole];
  const rows = size.rows - rowsOf([...title, ...footer], size) - 1;
  const pages = paginate(paragraphBlocks(body, 'paragraph', 'the list'), { ...size, rows })
    .map((lines) => lines.slice(lines.findIndex(Boolean), lines.findLastIndex(Boolean) + 1))
    .filter((lines) => lines.length > 0);
  const first = Math.max(
    0,
    pages.findIndex((lines) => lines.some((line) => line === currentRow)),
  );
  return [...pages.slice(first), ...pages.slice(0, first)].map((lines, i) => {
    const place = `Page ${((first + i) % pages.length) + 1} of ${pages.length}.`;
    const next = i + 1 < pages.length ? SHOWS_MORE : 'Key m goes back.';
    return [...title, ...lines, ...footer, paint.warn(`${place} ${next}`)];
  });
}

/** Formats one summary line per task, in the result's order, and then the total. */
export function overviewLines(result: RunResult, { root, width, paint }: ReportOptions): readonly string[] {
  const { title, tasks, graderError } = runView(result, root);
  const withheldPoints = result.tasks.reduce((sum, task) => sum + (task.withheldPoints ?? 0), 0);
  const names = tasks.map((task) => `${task.id}  ${task.title}`);
  const column = Math.max(...names.map(widthOf)) + 2;
  return [
    ...tasks.map(({ tests, points, isComplete }, i) => {
      const status = `${tests}, ${points}`;
      return `  ${isComplete ? paint.good('✓') : paint.warn('·')} ${padTo(names[i] ?? '', column)}${isComplete ? paint.good(status) : status}`;
    }),
    '',
    paint.strong(`${title} in ${plural(tasks.length, 'task')}.`),
    ...(withheldPoints > 0 ? wrap(withheldPointsText(withheldPoints), width) : []),
    ...(graderError === '' ? [] : ['', ...wrap(graderError, width).map(paint.bad)]),
  ];
}

/** Suggests a command for investigating the failure: `debug` if available, otherwise `replay`. */
export function debugLines(result: TaskResult): readonly string[] {
  const { debug, replay } = investigationsOf(result);
  if (debug) return ['To stop in a debugger before the failure, run this in another terminal:', `  ${debug.command}`];
  if (replay) return ['To see the failing run again, run this in another terminal:', `  ${replay.command}`];
  if (hasNoFailure(result)) return ['No test fails, so there is nothing to debug.'];
  return ['No failure has a seed to replay. Key h shows a hint.'];
}
