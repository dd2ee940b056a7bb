import { basename } from 'node:path';
import { escapeText } from '../../../../base/text/escape.ts';
import { counterexampleOf, failedTestsOf } from '../../../../grading/results/counterexample.ts';
import { explainingSlipOf } from '../../../../grading/results/likely-mistake.ts';
import type { Task, TaskResult, Progress } from '../../../../grading/results/model.ts';
import { withWithheldPoints } from '../../../../grading/results/points.ts';
import { causingTypeErrorOf } from '../../../../grading/results/type-errors.ts';
import { isSolved, isNotWritten } from '../../../../grading/results/verdicts.ts';
import { playableTasks } from '../../../../harness/protocol/registry.ts';
import { hasGrade } from '../../../../learning/progress/merge-progress.ts';
import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import { drawnTask, type DrawnTask, type DrawnTest } from '../../../../learning/report/html/picture-view.ts';
import { markedLineOf } from '../../../../learning/report/views/failure/code-view.ts';
import { stubRemarkOf, nextStub } from '../../../../learning/report/views/next-view.ts';
import { printedIn } from '../../../../learning/report/views/printed-view.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { nameOfSlip } from '../../../../learning/report/views/slip-hints.ts';
import { standingOf } from '../../../../learning/report/views/standing.ts';
import { describeLaterFailure, type StepsView } from '../../../../learning/report/views/steps-view.ts';
import { relevantTypeErrorViews, type TypeErrorView } from '../../../../learning/report/views/type-errors-view.ts';
import { failuresFirst, taskView, type TaskView, type TestView } from '../../../../learning/report/views/view.ts';
import type { Excerpt } from '../editor/shown-values.ts';
import type { LineMark } from '../editor/suspect-lines.ts';
import { withoutFolders } from '../without-folders.ts';
import { sitePointers } from './site-pointers.ts';
import { stepMarksOf, type StepMark } from './step-marks.ts';

/** The view model of a result on a task's page. */
export interface ResultView extends Omit<
  DrawnTask,
  'steps' | 'results' | 'next' | 'typeErrors' | 'relevantTypeErrors'
> {
  readonly tone: TestView['tone'];
  /** The outcome in a few sentences, for a screen reader. */
  readonly announcement: string;
  readonly graderErrors: readonly string[];
  readonly typeErrors: readonly TypeErrorView[];
  readonly steps: (StepsView & { readonly isOpen: boolean }) | null;
  /** Null if the code did not run, which says nothing about its steps. */
  readonly stepMarks: readonly StepMark[] | null;
  /** Acknowledges the finished steps of a partly written file, or is empty. */
  readonly goodSteps: string;
  /** The step to work on, if the lesson has it. */
  readonly lessonStep: { readonly number: number; readonly url: string } | null;
  /** The function to write next, if no test fails except at a stub. */
  readonly unwritten: ({ readonly remark: string } & ReturnType<typeof nextStub>) | null;
  readonly hasHints: boolean;
  readonly solved: SolvedLinks | null;
  readonly isPlayable: boolean;
  readonly results: readonly ListedTest[];
  /** The failing run that the button above the result shows. */
  readonly run: ListedTest | null;
  readonly marks: readonly LineMark[];
  /** What the editor shows after a grading. */
  readonly excerpt: Excerpt | null;
}

export interface ListedTest extends DrawnTest {
  /** Whether the test is the counterexample. */
  readonly isOpen: boolean;
  /** Whether the Cluster tab can show the test's failing run. */
  readonly isWatchable: boolean;
}

export interface SolvedLinks {
  readonly sentence: string;
  readonly links: readonly { readonly label: string; readonly url: string }[];
}

export interface ResultContext {
  readonly task: Task;
  readonly solved?: SolvedLinks;
  readonly graderError?: string | undefined;
  /** Whether the lesson has a walkthrough for the step that needs work. */
  readonly hasWalkthrough?: boolean;
  /** The address of each step's part of the lesson. */
  readonly stepLinks?: readonly string[];
}

export function resultView(graded: TaskResult, context: ResultContext): ResultView {
  const { task, solved = null, graderError, hasWalkthrough = false } = context;
  const result = withFileNames(withWithheldPoints(graded, task), task);
  const view = drawnTask(taskView(result, task.folder, sitePointers));
  const isPlayable = playableTasks().includes(task.id);
  const results = listTests(view, result, isPlayable);
  const stepMarks = view.problem ? null : stepMarksOf(result);
  const stepIndex = stepMarks?.findIndex(({ isCurrent }) => isCurrent) ?? -1;
  const stepUrl = context.stepLinks?.[stepIndex];
  const hasStubsOnly = !view.problem && !view.counterexample && !view.planned && result.tests.some(isNotWritten);
  const marks = view.planned ? [] : marksOf(result, view);
  const page = {
    ...view,
    tone: toneOf(result, view),
    graderErrors: describeGraderErrors(result, graderError),
    typeErrors: view.problem ? [] : relevantTypeErrorViews(result),
    steps: view.steps && { ...view.steps, isOpen: !view.counterexample },
    stepMarks,
    goodSteps: hasStubsOnly || view.planned ? (view.steps?.passingSentence ?? '') : '',
    lessonStep: stepUrl === undefined ? null : { number: stepIndex + 1, url: stepUrl },
    isPlayable,
    unwritten: hasStubsOnly ? { remark: unwrittenRemark(result), ...nextStub(result) } : null,
    hasHints: view.counterexample !== null || view.planned !== null || hasWalkthrough,
    solved: isSolved(result) ? solved : null,
    printed: [...printedInFailures(result), ...view.printed],
    results,
    run: offeredRun(view, results),
    marks,
    excerpt: excerptOf(view),
  };
  return { ...page, announcement: announcementOf(page) };
}

/** The site has no folders. So every file, also a capstone's earlier part, counts as lying in the task's folder. */
function withFileNames(result: TaskResult, { folder, manifest }: Task): TaskResult {
  const tests = result.tests.map((test) => {
    if (!test.failure?.location) return test;
    const { location } = test.failure;
    const file = `${folder}/${basename(location.file)}`;
    return { ...test, failure: { ...test.failure, location: { ...location, file } } };
  });
  const typeErrors = result.typeErrors?.map((error) => ({ ...error, message: withoutFolders(error.message) }));
  return { ...result, file: manifest.file, tests, ...(typeErrors && { typeErrors }) };
}

function unwrittenRemark(result: TaskResult): string {
  const laterFailure = describeLaterFailure(result);
  return `${laterFailure && `${laterFailure} “All tests” shows why.`} ${stubRemarkOf(result)}`.trim();
}

function offeredRun({ featuredRun, results }: TaskView, listed: readonly ListedTest[]): ResultView['run'] {
  const featured = results[featuredRun ?? -1];
  return listed.find(({ anchor, isWatchable }) => isWatchable && anchor === featured?.anchor) ?? null;
}

function toneOf(result: TaskResult, { problem, counterexample, planned }: TaskView): ResultView['tone'] {
  if (isSolved(result)) return 'good';
  return problem || (counterexample && !planned) ? 'bad' : 'open';
}

function listTests(
  { results, counterexample }: DrawnTask,
  { tests }: TaskResult,
  isPlayable: boolean,
): readonly ListedTest[] {
  const listed = results.map((view, i) => {
    const isShown = view.failure !== null;
    const hasRun = tests[i]?.diagram !== undefined || (isPlayable && Boolean(tests[i]?.failure?.playable));
    return {
      ...view,
      isOpen: i === counterexample?.testIndex,
      isWatchable: isShown && hasRun,
    };
  });
  return failuresFirst(listed);
}

/** The counterexample's output comes first. */
function printedInFailures(result: TaskResult): TaskView['printed'] {
  const first = counterexampleOf(result);
  const tests = new Set([...(first ? [first] : []), ...failedTestsOf(result)]);
  return [...tests].flatMap((test) => printedIn(test, test.failure.output));
}

function describeGraderErrors({ tests }: TaskResult, graderError: string | undefined): readonly string[] {
  const inTests = tests.flatMap(({ verdict, failure }) => (verdict === 'grader-error' && failure?.summary) || []);
  return [...new Set(graderError === undefined ? inTests : [graderError])].map((message) =>
    escapeText(`The grader failed. This is not a problem in your code, and your points are unchanged. ${message}`),
  );
}

function marksOf(result: TaskResult, { problem, counterexample }: TaskView): readonly LineMark[] {
  if (problem) return problem.line === null ? [] : [{ line: problem.line, message: problem.message }];
  const failure = counterexampleOf(result)?.failure;
  if (!failure || !counterexample) return [];
  const typeError = causingTypeErrorOf(result);
  if (typeError) return [{ line: typeError.line, message: escapeText(typeError.message) }];
  const [line, slip] = [markedLineOf(failure.place), explainingSlipOf(result)];
  if (line === undefined) return [];
  return [{ line, message: slip ? escapeText(`${TEXT.mostLikely}: ${nameOfSlip(slip)}.`) : counterexample.headline }];
}

function excerptOf({ counterexample }: TaskView): Excerpt | null {
  const parts = counterexample?.excerpt.filter(({ rows }) => rows.length > 0) ?? [];
  const wholePath = counterexample?.paths.find(({ isDeciding, rows }) => isDeciding && rows.length > 0) ?? null;
  return parts.length > 0 ? { parts, wholePath } : null;
}

function announcementOf(view: Omit<ResultView, 'announcement'>): string {
  const { graderErrors, problem, solved, counterexample, unwritten, goodSteps, points, tests } = view;
  if (graderErrors[0] !== undefined) return graderErrors[0];
  if (problem) return `${problem.conclusion} ${problem.message}`;
  const score = `${tests} passed, ${points}.`;
  if (solved) return `${view.withheldNotice || 'Solved.'} ${score}`;
  if (view.planned) return `${goodSteps} ${score} ${view.planned.notice} ${view.planned.question}`.trim();
  if (unwritten)
    return [goodSteps, score, unwritten.remark, `Next, write ${unwritten.name}.`].filter(Boolean).join(' ');
  return counterexample ? `${score} ${counterexample.headline}` : score;
}

/** What is known about a grading without its result, as after an import. */
export interface StoredGrade {
  readonly points: number;
  readonly maxPoints: number;
  readonly isDone: boolean;
  readonly stepMarks: readonly StepMark[];
}

export function storedGradeOf(task: Task, progress: Progress): StoredGrade | undefined {
  const entry = progress[task.id];
  const [status] = taskStatuses([task], progress);
  if (!status || !hasGrade(entry)) return undefined;
  const stepMarks = standingOf(status, undefined).steps.map(({ state, isCurrent }): StepMark => ({
    status: state === 'passed' ? state : 'untested',
    isCurrent,
  }));
  return { points: status.last, maxPoints: status.max, isDone: status.isDone, stepMarks };
}
