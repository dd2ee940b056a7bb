import { basename } from 'node:path';
import { CUT } from '../../harness/suite/outcome.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import type { Diagnosis, Results, StandIn, TaskResult, TestResult, Verdict } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { causeView, type CauseView } from './cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import { failureView, isRun, type FailureView } from './failure-view.ts';
import { nextView, type NextView } from './next-view.ts';
import { plural } from '../../support/plural.ts';
import { totalPoints, type Points } from '../../results/total-points.ts';
import { withLine } from './with-line.ts';

/**
 * What a report tells, decided once for the terminal and the pages. Plain JSON; every text has been
 * through `escapeText`, so that nothing in it acts on a terminal or turns the direction of text.
 */
export interface RunView {
  /** Such as `16 of 20 points`. */
  readonly title: string;
  /** Such as `9 of 11 tests passed`. */
  readonly tally: string;
  readonly hasManyTasks: boolean;
  readonly tasks: readonly TaskView[];
  /** What concerns the whole run, as sentences; empty unless it happened. */
  readonly interrupted: string;
  readonly graderError: string;
}

export interface TaskView {
  /** What people type, such as `task-03`; also the task's place in a page. */
  readonly id: string;
  readonly title: string;
  readonly file: string;
  readonly tests: string;
  readonly points: string;
  readonly percent: number;
  readonly isComplete: boolean;
  /** Why no test was run; then `results` is empty. */
  readonly problem: ProblemView | null;
  readonly notRun: boolean;
  /** In a capstone, for which parts the reference stood in; what can't work in isolation; and what was not looked at. Else empty. */
  readonly standIns: readonly string[];
  /** What TypeScript knows to be wrong, and where; empty unless something fails. */
  readonly typeSlips: readonly string[];
  readonly results: readonly TestView[];
  /** The function at fault, where that was found. */
  readonly cause: CauseView | null;
  readonly diagnoses: readonly DiagnosisView[];
  readonly next: NextView | null;
}

export interface ProblemView {
  readonly message: string;
  readonly frame: readonly string[];
  readonly conclusion: string;
}

export interface TestView {
  /** The test's place in a page. */
  readonly anchor: string;
  readonly name: string;
  readonly source: string;
  readonly points: string;
  readonly mark: '✓' | '✗' | '·' | '!';
  readonly tone: 'good' | 'bad' | 'open';
  /** The mark in words. */
  readonly status: string;
  /** The verdict where the mark doesn't tell it all; else empty. */
  readonly note: string;
  /** Null for a pass, for what isn't written yet, and for what was told already. */
  readonly failure: FailureView | null;
  /** The command that tells the failing run event by event; empty without a run. */
  readonly replay: string;
  /** The test whose failure is the same and is told in full. */
  readonly sameAs: { readonly name: string; readonly anchor: string } | null;
}

export interface DiagnosisView {
  readonly lead: 'Most likely' | 'Or';
  readonly title: string;
  readonly signs: readonly string[];
}

/** Whoever has more has most likely one mistake behind them all. */
const TYPE_SLIPS_MAX = 3;

const notes: Readonly<Record<Verdict, string>> = {
  pass: '',
  fail: '',
  'learner-error': '',
  timeout: 'timeout',
  memory: 'out of memory',
  'output-limit': 'too much output',
  crashed: 'crashed',
  'not-run': 'not run',
  'grader-error': 'grader error',
};

export function runView(result: Results, root: string): RunView {
  const { tasks, interrupted, graderError } = result;
  const tests = tasks.flatMap((task) => task.tests);
  return {
    title: pointsOf(totalPoints(result)),
    tally: `${tests.filter(isPassed).length} of ${plural(tests.length, 'test')} passed`,
    hasManyTasks: tasks.length > 1,
    tasks: tasks.map((task) => taskView(task, root)),
    interrupted: interrupted ? 'Interrupted: this is what was known until then.' : '',
    graderError:
      graderError === undefined ? '' : `The grader itself is at fault, not your code. ${escapeText(graderError)}`,
  };
}

export function taskView(task: TaskResult, root: string): TaskView {
  const { tests, points, maxPoints, cause, diagnoses = [] } = task;
  const problem = problemOf(task);
  const notRun = !problem && tests.every(({ verdict, failure }) => verdict === 'not-run' && !failure);
  const isTold = !problem && !notRun;
  return {
    id: shortId(task.task),
    title: escapeText(task.title),
    file: escapeText(task.file),
    tests: `${tests.filter(isPassed).length} of ${plural(tests.length, 'test')}`,
    points: pointsOf(task),
    percent: maxPoints === 0 ? 0 : Math.round((100 * points) / maxPoints),
    isComplete: points === maxPoints,
    problem,
    notRun,
    standIns: [
      ...(isTold ? standInsOf(task) : []),
      ...(isTold && task.remark !== undefined ? [escapeText(task.remark)] : []),
      ...ignoredOf(task),
    ],
    typeSlips: isTold ? typeSlipsOf(task) : [],
    results: isTold ? resultsOf(task, root) : [],
    cause: isTold && cause ? causeView(cause, task.file) : null,
    diagnoses: isTold ? diagnoses.map(diagnosisView) : [],
    next: isTold ? nextView(task, root) : null,
  };
}

function pointsOf({ points, maxPoints }: Points): string {
  return `${points} of ${plural(maxPoints, 'point')}`;
}

function problemOf({ file, problem }: TaskResult): ProblemView | null {
  if (!problem) return null;
  return {
    message: escapeText(problem.message),
    frame: (problem.frame ?? '')
      .split('\n')
      .filter((line) => line !== '')
      .map(escapeText),
    conclusion: `No test was run: ${escapeText(file)} can't be loaded as it is.`,
  };
}

function ignoredOf({ ignored = [], file }: TaskResult): readonly string[] {
  if (ignored.length === 0) return [];
  return [escapeText(`Ignored: ${ignored.join(', ')}. Only ${file} is graded.`)];
}

/** One misspelt name may stand in many lines: the first tells it. */
function typeSlipsOf({ typeSlips = [], file }: TaskResult): readonly string[] {
  const different = typeSlips.filter(({ message }, i) => typeSlips.findIndex((one) => one.message === message) === i);
  return different
    .slice(0, TYPE_SLIPS_MAX)
    .map(({ line, message }) => escapeText(`TypeScript says at ${basename(file)}:${line}: ${message}`));
}

/** For which tasks the reference stands in, and why, in sentences. */
export function standInsOf({ standIns = [] }: Pick<TaskResult, 'standIns'>): readonly string[] {
  const unwritten = standIns.filter(({ problem, fails }) => !problem && !fails).map(({ task }) => shortId(task));
  return [
    ...(unwritten.length > 0 ? [`The reference stands in for what is not written yet: ${unwritten.join(', ')}.`] : []),
    ...standIns.flatMap(({ task, problem }) =>
      problem ? [escapeText(`The reference stands in for ${shortId(task)}. ${problem.message}`)] : [],
    ),
    ...failingOf(standIns),
  ];
}

/** Parts that only fail together have one failure. */
function failingOf(standIns: readonly StandIn[]): readonly string[] {
  const told = new Map<string, string[]>();
  for (const { task, fails } of standIns) {
    if (!fails) continue;
    const why = `“${fails.test}” fails. ${fails.summary.replace(/\.$/, '')}. That costs no points here.`;
    told.set(why, [...(told.get(why) ?? []), shortId(task)]);
  }
  return [...told].map(([why, tasks]) =>
    escapeText(
      `The reference stands in for your ${tasks.join(', ')}: with ${tasks.length > 1 ? 'these together' : 'that part'}, ${why}`,
    ),
  );
}

/** Failures with one cause are told once. */
function resultsOf({ task, tests }: TaskResult, root: string): readonly TestView[] {
  const told = new Map<string, TestView>();
  return tests.map((test, i) => {
    const view = testView(test, anchorOf(task, i));
    if (!test.failure || isNotWritten(test)) return view;
    const key = causeOf(test.failure);
    const earlier = told.get(key);
    if (earlier) return { ...view, sameAs: { name: earlier.name, anchor: earlier.anchor } };
    told.set(key, view);
    const failure = failureView(test.failure, root);
    return { ...view, failure, replay: isRun(failure) ? replayOf(task, test, tests) : '' };
  });
}

function replayOf(task: string, { name, failure }: TestResult, tests: readonly TestResult[]): string {
  const names = tests.map((test) => test.name.toLowerCase());
  // As many of its first words as no other name has in it.
  const parts = name.split(' ').map((_, i, words) => words.slice(0, i + 1).join(' '));
  const part = parts.find((one) => names.filter((other) => other.includes(one.toLowerCase())).length === 1) ?? name;
  const seed = failure?.seed === undefined ? '' : ` --seed ${failure.seed}`;
  return escapeText(`npx grade replay ${shortId(task)}${seed} --test "${part}"`);
}

/** Names the place of a test in a page. */
export function anchorOf(task: string, test: number): string {
  return `${shortId(task)}-test-${test + 1}`;
}

function testView(test: TestResult, anchor: string): TestView {
  const { verdict, points } = test;
  return {
    anchor,
    name: escapeText(test.name),
    source: escapeText(test.source),
    points: `${isPassed(test) ? points : 0} of ${points}`,
    ...markOf(test),
    note: isPassed(test) && test.reach?.[CUT] ? 'search cut short' : notes[verdict],
    failure: null,
    replay: '',
    sameAs: null,
  };
}

function markOf(test: TestResult): Pick<TestView, 'mark' | 'tone' | 'status'> {
  if (isPassed(test)) return { mark: '✓', tone: 'good', status: 'passed' };
  if (isNotWritten(test)) return { mark: '·', tone: 'open', status: 'not written yet' };
  if (test.verdict === 'not-run') return { mark: '·', tone: 'open', status: 'not judged' };
  // Our own fault is not marked as a failure.
  if (test.verdict === 'grader-error') return { mark: '!', tone: 'open', status: 'not judged' };
  return { mark: '✗', tone: 'bad', status: 'failed' };
}

function isPassed({ verdict }: TestResult): boolean {
  return verdict === 'pass';
}

/** Failures with one cause differ at most in where they were met. */
function causeOf({ summary, rule, finding, got, expected, location }: NonNullable<TestResult['failure']>): string {
  return JSON.stringify([summary, rule?.id, finding, got, expected, location]);
}

function diagnosisView({ title, signs }: Diagnosis, index: number): DiagnosisView {
  return {
    lead: index === 0 ? 'Most likely' : 'Or',
    title: escapeText(title),
    signs: signs.map(({ says, line }) => escapeText(withLine(says, line))),
  };
}
