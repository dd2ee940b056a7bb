import { basename } from 'node:path';
import { isSolved } from '../../results/is-judged.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import type { RunResult, Task, TaskResult, TestResult, Verdict } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import type { ReportOptions } from './paint.ts';
import { runView, taskView } from '../views/view.ts';
import { padTo, widthOf, wrap } from './wrap.ts';

/** Why a watched task was graded. */
export type Occasion =
  | { readonly kind: 'first' | 'again' | 'around' | 'reset' | 'gone' }
  /** Lines that differ from when it was graded last; null where the file is too long to tell. */
  | { readonly kind: 'saved'; readonly lines: number | null };

/** What has happened to the file, and how long the verdict took once there is one. */
export function occasionLine(task: Task, occasion: Occasion, tookMs: number | null): string {
  const took = tookMs === null || occasion.kind === 'gone' ? '' : `: graded in ${(tookMs / 1000).toFixed(2)} s`;
  return `${happened(task, occasion)}${took}`;
}

function happened({ submission }: Task, occasion: Occasion): string {
  const file = escapeText(basename(submission));
  switch (occasion.kind) {
    case 'first':
      return file;
    case 'again':
      return `${file} once more`;
    case 'around':
      return `${file} once more, because the files that grade it have changed`;
    case 'reset':
      return `${file} put back`;
    case 'gone':
      return `${file} is gone`;
    case 'saved':
      return `${file} saved${changeOf(occasion.lines)}`;
  }
}

/** How each test ended last, where it has said anything about the learner's code. */
export type KnownVerdicts = ReadonlyMap<string, Verdict | 'not-written'>;

/** Whether it says anything about the learner's code. */
export function isKnown({ verdict }: Pick<TestResult, 'verdict'>): boolean {
  return verdict !== 'not-run' && verdict !== 'grader-error';
}

/** What was never written was never broken: it passes, or fails, for the first time. */
type News = 'fixed' | 'passes' | 'broken' | 'fails' | 'still fails';
type Judged = Pick<TestResult, 'verdict' | 'failure'>;

/** What a verdict tells whoever knows the one before; null where that is nothing. */
function newsOf(before: Verdict | 'not-written' | undefined, test: Judged): News | null {
  if (before === undefined || !isKnown(test) || isNotWritten(test)) return null;
  if (before === 'not-written') return test.verdict === 'pass' ? 'passes' : 'fails';
  if (test.verdict === 'pass') return before === 'pass' ? null : 'fixed';
  return before === 'pass' ? 'broken' : 'still fails';
}

/** A test that is over while others still run; nothing where it passes as before. */
export function newsLines(
  before: KnownVerdicts,
  test: string,
  judged: Judged,
  { width, paint }: ReportOptions,
): readonly string[] {
  const news = newsOf(before.get(test), judged);
  if (news === null) return [];
  const mark = news === 'fixed' || news === 'passes' ? paint.good('✓') : paint.bad('✗');
  return wrap(`${news}: ${escapeText(test)}`, width - 4).map((line, i) => `  ${i === 0 ? mark : ' '} ${line}`);
}

function changeOf(lines: number | null): string {
  if (lines === null) return '';
  return lines === 0 ? ', nothing changed' : `, ${plural(lines, 'line')} changed`;
}

const ended: readonly Verdict[] = ['timeout', 'memory', 'output-limit', 'crashed'];

/** What is to be said below the report. */
export interface Foot {
  readonly result: TaskResult;
  /** Verdicts of the run before. */
  readonly before: KnownVerdicts;
  /** Why the file is looked at every moment, where the system gives no notice of saves. */
  readonly whyPolled: string | null;
}

export function footLines({ result, before, whyPolled }: Foot, { width, paint }: ReportOptions): readonly string[] {
  const { tests } = result;
  const stopped = tests.filter(({ verdict }) => ended.includes(verdict));
  const count = (news: News): number => tests.filter((test) => newsOf(before.get(test.name), test) === news).length;
  const [fixed, passing, broken] = [count('fixed'), count('passes'), count('broken')];
  const turns = [
    ...(fixed > 0 ? [`${plural(fixed, 'test')} fixed`] : []),
    // Of a solved task more is said above.
    ...(passing > 0 && !isSolved(result)
      ? [passing === 1 ? 'one more test passes' : `${passing} more tests pass`]
      : []),
    ...(broken > 0 ? [`${plural(broken, 'test')} broken`] : []),
  ];
  const sentences = [
    // At the foot, since a long report leaves nothing else on the screen.
    ...(turns.length > 0 ? [sentenceOf(turns.join(', '))] : []),
    ...(stopped.length > 0
      ? [
          `${stopped.length === 1 ? 'One test' : `${stopped.length} tests`} did not come to an end, so the process was killed. A new one is there for your next save.`,
        ]
      : []),
    ...(whyPolled === null ? [] : [`Your file is checked five times a second, ${whyPolled}.`]),
  ];
  return sentences.flatMap((sentence) =>
    wrap(escapeText(sentence), width).map(broken > 0 || stopped.length > 0 ? paint.warn : paint.good),
  );
}

function sentenceOf(words: string): string {
  return `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;
}

type Standing = 'failing' | 'open' | 'solved';

/** What each key does, and when that helps. */
const keys: readonly (readonly [key: string, does: string, when?: readonly Standing[]])[] = [
  ['n', 'next task'],
  ['h', 'hint', ['failing']],
  ['i', 'interview', ['solved']],
  ['s', 'designs', ['solved']],
  ['l', 'list'],
  ['c', 'check all'],
  ['r', 'run again'],
  ['d', 'debug', ['failing']],
  ['p', 'play', ['failing']],
  ['x', 'reset', ['failing', 'open']],
  ['q', 'quit'],
];

/** The keys that help now, and what they do. */
export function keyLines(result: TaskResult | undefined, { width, paint }: ReportOptions): readonly string[] {
  const standing = result && isSolved(result) ? 'solved' : result && hasNoFailure(result) ? 'open' : 'failing';
  const shown = keys.filter(([, , when]) => when?.includes(standing) ?? true);
  return wrap(shown.map(([key, does]) => `${key}·${does.replaceAll(' ', '·')}`).join('  '), width).map((line) =>
    line.replaceAll(
      /(\S)·(\S+)/g,
      (_, key: string, does: string) => `${paint.strong(key)} ${paint.dim(does.replaceAll('·', ' '))}`,
    ),
  );
}

function hasNoFailure({ problem, tests }: TaskResult): boolean {
  return !problem && tests.every((test) => test.verdict === 'pass' || isNotWritten(test));
}

/** Every task in a line. */
export function overviewLines(result: RunResult, { root, width, paint }: ReportOptions): readonly string[] {
  const { title, tasks, graderError } = runView(result, root);
  const names = tasks.map((task) => `${task.id}  ${task.title}`);
  const column = Math.max(...names.map(widthOf)) + 2;
  return [
    ...tasks.map(({ tests, points, isComplete }, i) => {
      const standing = `${tests}, ${points}`;
      return `  ${isComplete ? paint.good('✓') : paint.warn('·')} ${padTo(names[i] ?? '', column)}${isComplete ? paint.good(standing) : standing}`;
    }),
    '',
    paint.strong(`${title} in ${plural(tasks.length, 'task')}.`),
    ...(graderError === '' ? [] : ['', ...wrap(graderError, width).map(paint.bad)]),
  ];
}

/** How the failure shown is looked into further: in a debugger, or else event by event. */
export function debugLines(result: TaskResult, root: string): readonly string[] {
  const commands = taskView(result, root).next?.commands ?? [];
  const found = ['debug', 'replay']
    .map((word) => commands.find(({ command }) => command.startsWith(`npx grade ${word} `)))
    .find((one) => one !== undefined);
  if (found) return [`${found.does}:`, `  ${found.command}`];
  if (hasNoFailure(result)) return ['Nothing fails: there is nothing to look into.'];
  return [`No failure here comes from a seed. A hint at what is wrong: npx grade hint ${shortId(result.task)}`];
}
