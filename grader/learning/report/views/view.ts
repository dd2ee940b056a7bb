import { INCOMPLETE_EXPLORATIONS } from '../../../harness/suite/outcome.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { featuredRun } from '../../../grading/results/featured-run.ts';
import { gradesReferences, REFERENCES_NOTICE } from '../../../grading/results/reference-results.ts';
import { isUngraded, isNotWritten, countedLimitOf } from '../../../grading/results/verdicts.ts';
import type {
  LoadProblem,
  Results,
  ReplacedPart,
  TaskResult,
  TestResult,
  Verdict,
} from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { causeView, type CauseView } from './failure/cause-view.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { counterexampleView, type CounterexampleView } from './failure/counterexample-view.ts';
import { failureView, isRun, type FailureView } from './failure/failure-view.ts';
import { nextView, plannedNextView, type NextView } from './next-view.ts';
import { otherVersionNotice, withheldNotice } from './result-notices.ts';
import type { PointersFor } from './failure/pointers.ts';
import { printedViews, type PrintedView } from './printed-view.ts';
import { scorecardView, type ScorecardView } from './scorecard-view.ts';
import { replayCommandFor, rerunArgumentsOf } from './replay-command.ts';
import { describeSetback, stepsView, type StepsView } from './steps-view.ts';
import { namedMistakes, type NamedMistake } from './slip-hints.ts';
import { titleNamed, titleOf } from '../../../grading/results/test-title.ts';
import { plural } from '../../../base/text/grammar.ts';
import { totalPoints, type Points } from '../../../grading/results/points.ts';
import { formatTypeErrors, relevantTypeErrorViews } from './type-errors-view.ts';
import { withLine } from './failure/fault-place.ts';
import { testsSoFar } from '../../../grading/results/lesson-steps.ts';
import { plannedView, withoutAnswer, type PlannedView } from './planned-view.ts';
import { TEXT } from './shared-texts.ts';

/**
 * The view model shared by the terminal, HTML and Markdown reports. Plain JSON whose strings have passed through
 * `escapeText`, so they contain no terminal or bidirectional control characters.
 */
export interface RunView {
  /** Such as `16 of 20 points`. */
  readonly title: string;
  /** Such as `9 of 11 tests passed`. */
  readonly tally: string;
  readonly hasManyTasks: boolean;
  readonly tasks: readonly TaskView[];
  /** A notice that grading was interrupted, or empty. `graderError` works the same way. */
  readonly interrupted: string;
  readonly graderError: string;
  /** A notice that references were graded, or empty. */
  readonly referencesNotice: string;
}

export interface TaskView {
  /** The short id, such as `task-03`. Also the task's anchor in a page. */
  readonly id: string;
  /** The arguments that grade the same code again. */
  readonly rerunArguments: string;
  readonly title: string;
  readonly tests: string;
  readonly points: string;
  readonly isComplete: boolean;
  readonly isCached: boolean;
  /** Whether tests are still running, so that the totals are unknown. */
  readonly isPartial: boolean;
  readonly isReference: boolean;
  /** Says that another version of the workbook graded the result, or is empty. */
  readonly versionNotice: string;
  /** What remains untested although every test of this edition passes, or empty. */
  readonly withheldNotice: string;
  /** The reason that the submission couldn't be loaded. If set, `results` is empty. */
  readonly problem: ProblemView | null;
  readonly notRun: boolean;
  readonly printed: readonly PrintedView[];
  /**
   * Notices about the grading: earlier solutions that were replaced by reference solutions, features that are
   * unavailable in the sandbox, and ignored files.
   */
  readonly standIns: readonly string[];
  /** Type errors with their locations, most relevant first; empty unless a test fails or reaches a stub. */
  readonly typeErrors: readonly string[];
  /** Those of `typeErrors` whose code ran in the counterexample. */
  readonly relevantTypeErrors: readonly string[];
  readonly steps: StepsView | null;
  /** Explains why the learner is back at a step that used to pass, or is empty. */
  readonly setback: string;
  readonly planned: PlannedView | null;
  readonly results: readonly TestView[];
  /** The function at fault, if identified. */
  readonly cause: CauseView | null;
  readonly counterexample: CounterexampleView | null;
  /** The failing run to draw, by its index in `results`. */
  readonly featuredRun: number | null;
  readonly diagnoses: readonly DiagnosisView[];
  readonly scorecard: ScorecardView | null;
  readonly next: NextView | null;
}

export interface ProblemView {
  readonly message: string;
  readonly line: number | null;
  /** The source lines around the error. */
  readonly frame: readonly string[];
  readonly caret: NonNullable<LoadProblem['caret']> | null;
  readonly conclusion: string;
}

export interface TestView {
  /** The test's element id in a page. */
  readonly anchor: string;
  /** The test's title. */
  readonly name: string;
  /** The paper and section that the test is based on. */
  readonly source: string;
  readonly points: string;
  readonly mark: '✓' | '✗' | '·' | '!';
  /** `open` means neither passed nor failed: the code is not written yet, or the test has no verdict. */
  readonly tone: 'good' | 'bad' | 'open';
  /** The text equivalent of `mark`. */
  readonly status: 'passed' | 'failed' | 'not written yet' | 'still to do' | 'not judged';
  /** Extra detail on the verdict, such as `timeout`, or empty. */
  readonly note: string;
  /** Null if the test passed, hit a stub, or repeats an earlier failure. */
  readonly failure: FailureView | null;
  /** The command that replays the failing run; empty if there is no run. */
  readonly replay: string;
  readonly seed: number | null;
  readonly isUnitTest: boolean;
  /** Whether the seed alone may replay another run. */
  readonly needsScenario: boolean;
  /** The earlier test that shows the same failure in full. */
  readonly sameAs: { readonly name: string; readonly anchor: string } | null;
}

export interface DiagnosisView {
  readonly lead: string;
  readonly title: string;
  /** Descriptions of the evidence for this mistake. */
  readonly signals: readonly string[];
}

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

const STILL_TO_DO = { mark: '·', tone: 'open', status: 'still to do' } as const;

const NO_SCORE = 'no score';

export function runView(result: Results, root: string): RunView {
  const { tasks, interrupted, graderError } = result;
  const tests = tasks.flatMap((task) => task.tests);
  return {
    title: tasks.length > 0 && tasks.every(isUngraded) ? NO_SCORE : pointsOf(totalPoints(result)),
    tally: `${tests.filter(isPassed).length} of ${plural(tests.length, 'test')} passed`,
    hasManyTasks: tasks.length > 1,
    tasks: tasks.map((task) => taskView(task, root)),
    interrupted: interrupted ? 'Interrupted: these results are incomplete.' : '',
    graderError: graderError === undefined ? '' : `${TEXT.graderError} ${escapeText(graderError)}`,
    referencesNotice: gradesReferences(result) ? describeReferences(tests) : '',
  };
}

function describeReferences(tests: readonly TestResult[]): string {
  return tests.some(({ failure }) => failure?.eventLog && failure.kind !== 'row')
    ? `${REFERENCES_NOTICE} A cluster also runs the reference solutions of other tasks, so its failure may come from one of those.`
    : REFERENCES_NOTICE;
}

export function taskView(result: TaskResult, root: string, pointersFor?: PointersFor): TaskView {
  const task = withoutAnswer(result);
  const planned = plannedView(result);
  const { tests, points, maxPoints, cause } = task;
  const problem = problemOf(task);
  const notRun = !problem && tests.every(({ verdict, failure }) => verdict === 'not-run' && !failure);
  const hasResults = !problem && !notRun;
  const counterexample = hasResults ? counterexampleView(task, root, pointersFor) : null;
  return {
    id: shortId(task.task),
    rerunArguments: rerunArgumentsOf(task),
    title: titleOfTask(task),
    tests: `${tests.filter(isPassed).length} of ${plural(tests.length, 'test')}`,
    points: isUngraded(task) ? NO_SCORE : pointsOf(task),
    isComplete: points === maxPoints,
    isPartial: task.isPartial === true,
    isCached: task.cached === true,
    isReference: task.reference === true,
    versionNotice: otherVersionNotice(task),
    withheldNotice: withheldNotice(task),
    problem,
    notRun,
    printed: printedViews(tests),
    standIns: [
      ...(hasResults ? describeReplacedSolutions(task) : []),
      ...(hasResults && task.remark !== undefined ? [escapeText(task.remark)] : []),
      ...describeIgnoredFiles(task),
    ],
    typeErrors: hasResults ? formatTypeErrors(task) : [],
    relevantTypeErrors: hasResults ? relevantTypeErrorViews(task).map(({ text }) => text) : [],
    steps: hasResults ? stepsView(result) : null,
    setback: describeSetback(task),
    planned,
    results: hasResults ? resultsOf(task, root, planned?.question === '' ? [] : testsSoFar(task)) : [],
    cause: hasResults && cause ? causeView(cause) : null,
    counterexample: counterexample && planned ? { ...counterexample, rule: '' } : counterexample,
    featuredRun: hasResults ? indexOfFeaturedRun(task) : null,
    // The mistake's name would answer the lesson's question, even if the step may have been attempted.
    diagnoses: hasResults && !planned ? namedMistakes(task).map(diagnosisView) : [],
    scorecard: scorecardView(task),
    next: planned ? plannedNextView(task, planned) : hasResults ? nextView(task, root) : null,
  };
}

function indexOfFeaturedRun(result: TaskResult): number | null {
  const test = featuredRun(result)?.test;
  // A later step's run may fail only because that step is not written.
  return test && testsSoFar(result).includes(test) ? result.tests.indexOf(test) : null;
}

export function titleOfTask({ title, reference }: TaskResult): string {
  return escapeText(reference ? `${title} (reference)` : title);
}

function pointsOf({ points, maxPoints }: Points): string {
  return `${points} of ${plural(maxPoints, 'point')}`;
}

function problemOf({ file, problem }: TaskResult): ProblemView | null {
  if (!problem) return null;
  return {
    message: escapeText(problem.message),
    line: problem.line ?? null,
    frame: (problem.frame ?? '')
      .split('\n')
      .filter((line) => line !== '')
      .map(escapeText),
    caret: problem.caret ?? null,
    conclusion:
      problem.kind === 'missing' ? 'No test was run.' : `No test was run: ${escapeText(file)} can't be loaded.`,
  };
}

function describeIgnoredFiles({ ignored = [], file }: TaskResult): readonly string[] {
  if (ignored.length === 0) return [];
  return [escapeText(`Ignored: ${ignored.join(', ')}. Only ${file} is graded.`)];
}

/**
 * For a task whose tests also use the learner's earlier solutions, explains which of them were replaced by reference
 * solutions (`standIns`), and why.
 */
export function describeReplacedSolutions({
  standIns = [],
  tests = [],
}: Partial<Pick<TaskResult, 'standIns' | 'tests'>>): readonly string[] {
  const unwritten = standIns.filter(({ problem, fails }) => !problem && !fails).map(({ task }) => shortId(task));
  return [
    ...(unwritten.length > 0 ? [`Using the reference solution for unfinished tasks: ${unwritten.join(', ')}.`] : []),
    ...standIns.flatMap(({ task, problem }) =>
      problem ? [escapeText(`Using the reference solution for ${shortId(task)}. ${problem.message}`)] : [],
    ),
    ...describeFailingSolutions(standIns, tests),
  ];
}

/** Describes the earlier solutions that were replaced because they fail, grouping those that share a failure. */
function describeFailingSolutions(standIns: readonly ReplacedPart[], tests: readonly TestResult[]): readonly string[] {
  const byFailure = new Map<string, string[]>();
  for (const { task, fails } of standIns) {
    if (!fails) continue;
    const why = `“${titleNamed(fails.test, tests)}” fails. ${fails.summary.replace(/\.$/, '')}. That costs no points here.`;
    byFailure.set(why, [...(byFailure.get(why) ?? []), shortId(task)]);
  }
  return [...byFailure].map(([why, tasks]) =>
    escapeText(
      `Using the reference solution instead of your ${tasks.join(', ')}: with ${tasks.length > 1 ? 'your solutions combined' : 'your solution'}, ${why}`,
    ),
  );
}

/** Builds the test views. A repeated failure refers to its first occurrence. Only `due` tests are marked as failed. */
function resultsOf(result: TaskResult, root: string, due: readonly TestResult[]): readonly TestView[] {
  const { task, tests } = result;
  const alwaysShown = new Set<TestResult | undefined>([counterexampleOf(result), featuredRun(result)?.test]);
  const byFailure = new Map<string, TestView>();
  return tests.map((test, i) => {
    const judged = testView(test, anchorOf(task, i));
    const view = judged.tone === 'bad' && !due.includes(test) ? { ...judged, ...STILL_TO_DO } : judged;
    if (!test.failure || isNotWritten(test)) return view;
    const key = failureKey(test.failure);
    const earlier = byFailure.get(key);
    if (earlier && !alwaysShown.has(test)) return { ...view, sameAs: { name: earlier.name, anchor: earlier.anchor } };
    byFailure.set(key, view);
    const failure = failureView(test.failure, root);
    return { ...view, failure, replay: isRun(failure) ? replayCommandFor(result, test) : '' };
  });
}

export function failuresFirst<Test extends TestView>(tests: readonly Test[]): readonly Test[] {
  return [true, false].flatMap((isFailure) => tests.filter(({ tone }) => (tone === 'bad') === isFailure));
}

/** Returns a test's element id, given its index in the task. */
export function anchorOf(task: string, test: number): string {
  return `${shortId(task)}-test-${test + 1}`;
}

function testView(test: TestResult, anchor: string): TestView {
  const { verdict, points } = test;
  return {
    anchor,
    name: escapeText(titleOf(test)),
    source: escapeText(test.source),
    points: `${isPassed(test) ? points : 0} of ${points}`,
    ...markOf(test),
    // `reach` holds the test's coverage counters, which include incomplete model-checking searches.
    note:
      isPassed(test) && test.reach?.[INCOMPLETE_EXPLORATIONS]
        ? 'search cut short'
        : (countedLimitOf(test) ?? notes[verdict]),
    failure: null,
    replay: '',
    seed: test.failure?.seed ?? null,
    isUnitTest: test.suite === 'unit',
    needsScenario: test.failure?.scenario !== undefined,
    sameAs: null,
  };
}

function markOf(test: TestResult): Pick<TestView, 'mark' | 'tone' | 'status'> {
  if (isPassed(test)) return { mark: '✓', tone: 'good', status: 'passed' };
  if (isNotWritten(test)) return { mark: '·', tone: 'open', status: 'not written yet' };
  if (test.verdict === 'not-run') return { mark: '·', tone: 'open', status: 'not judged' };
  // A grader error is not the learner's failure.
  if (test.verdict === 'grader-error') return { mark: '!', tone: 'open', status: 'not judged' };
  return { mark: '✗', tone: 'bad', status: 'failed' };
}

function isPassed({ verdict }: TestResult): boolean {
  return verdict === 'pass';
}

/** Returns a deduplication key that ignores the test and seed in which the failure occurred. */
function failureKey({ summary, rule, finding, got, expected, location }: NonNullable<TestResult['failure']>): string {
  return JSON.stringify([summary, rule?.id, finding, got, expected, location]);
}

function diagnosisView({ title, signals }: NamedMistake, index: number): DiagnosisView {
  return {
    lead: index === 0 ? TEXT.mostLikely : 'Or',
    title: escapeText(title),
    signals: signals.map(({ says, line }) => escapeText(withLine(says, line))),
  };
}
