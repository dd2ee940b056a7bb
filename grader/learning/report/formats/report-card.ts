import { pathIn } from '../../../base/system/relative-paths.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import type { Results, TaskResult, TestResult } from '../../../grading/results/model.ts';
import { isFaultyPlace, lineToOpen, placeOf } from '../../../grading/results/place.ts';
import { addPoints, roundPoints, type Points } from '../../../grading/results/points.ts';
import { gradesReferences } from '../../../grading/results/reference-results.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { failureLines } from '../terminal/failure-lines.ts';
import { plain } from '../terminal/layout/paint.ts';
import { taskViewLines } from '../terminal/task-lines.ts';
import { failureView } from '../views/failure/failure-view.ts';
import { TEXT } from '../views/shared-texts.ts';
import { namedMistakes } from '../views/slip-hints.ts';
import { taskView, titleOfTask } from '../views/view.ts';

/**
 * A format-neutral summary of a grading, for export to other systems. Each test earns all of its points or none. Plain
 * JSON whose strings have passed through `escapeText`.
 */
export interface ReportCard extends Points {
  /** Set after a grader error or an interruption, and never through the learner's fault. */
  readonly noGradeReason: string | null;
  /** Multi-line text shown above the tests: points, the likely mistake and next steps. */
  readonly summary: string;
  /** Whether any test could be run. */
  readonly isLoaded: boolean;
  readonly gradesReferences: boolean;
  readonly tasks: readonly CardTask[];
  /** The tests of all tasks. */
  readonly tests: readonly CardTest[];
}

export interface CardTask {
  /** Such as `task-03-commitment`. */
  readonly fullId: string;
  /** Such as `task-03`. */
  readonly id: string;
  readonly title: string;
  readonly file: string;
  /** The reason that no test could run, or null. */
  readonly problem: { readonly message: string; readonly line: number | null } | null;
  /** The most likely mistake, or null. `signals` describes the evidence for it. */
  readonly mistake: { readonly title: string; readonly signals: string; readonly line: number | null } | null;
  readonly tests: readonly CardTest[];
}

export interface CardTest extends Points {
  readonly task: string;
  readonly suite: string;
  readonly name: string;
  readonly title: string;
  /** The test's name, prefixed with the task id if several tasks or a reference were graded. */
  readonly label: string;
  /** The paper and section that the test is based on. */
  readonly source: string;
  /** `unjudged` means that the test has no result through no fault of the learner. */
  readonly outcome: 'passed' | 'failed' | 'unjudged';
  /** Whether the test failed only because a function is still a starter stub. */
  readonly isUnwritten: boolean;
  /**
   * The failure in one sentence. `reason` adds details, and `message` also lists the failing run's events. All are
   * empty for a passing test.
   */
  readonly headline: string;
  readonly reason: string;
  readonly message: string;
  /** The defect code (such as `NOT-WRITTEN`), rule id or summary. Used with the location to merge equal failures. */
  readonly finding: string;
  /** The submission's console output. */
  readonly output: string;
  readonly file: string;
  readonly line: number | null;
}

const WIDTH = 100;

export function reportCard(result: Results, root: string): ReportCard {
  const tasks = result.tasks.map((task) => cardTask(task, root, result.tasks.length > 1));
  const tests = tasks.flatMap((task) => task.tests);
  const noGradeReason = reasonToWithhold(result, tests);
  return {
    ...totalOf(tests),
    noGradeReason,
    summary:
      noGradeReason === null
        ? summaryOf(result, root)
        : `${noGradeReason}\nThere is no grade yet. Submit again later, or contact your instructor.`,
    isLoaded: tasks.some(({ problem }) => problem === null),
    gradesReferences: gradesReferences(result),
    tasks,
    tests,
  };
}

export function totalOf(tests: readonly CardTest[]): Points {
  return {
    points: addPoints(tests.map(({ points }) => points)),
    maxPoints: addPoints(tests.map(({ maxPoints }) => maxPoints)),
  };
}

function reasonToWithhold({ graderError, interrupted }: Results, tests: readonly CardTest[]): string | null {
  const unjudged = tests.find(({ outcome }) => outcome === 'unjudged');
  if (interrupted) return 'Grading was interrupted.';
  if (graderError === undefined && !unjudged) return null;
  return `${TEXT.graderError} ${escapeText(graderError ?? unjudged?.headline ?? '')}`.trimEnd();
}

/** Returns the terminal report without the individual tests. */
function summaryOf({ tasks }: Results, root: string): string {
  const lines = tasks.map((task) =>
    taskViewLines({ ...taskView(task, root), results: [] }, { root, width: WIDTH, paint: plain }).join('\n'),
  );
  return lines.join('\n\n');
}

function claimAboutCause(task: TaskResult): string {
  const place = placeOf(task);
  if (!place || isFaultyPlace(place)) return 'bug is in';
  return counterexampleOf(task)?.failure.path?.excerpt[0]?.isAside ? 'failure involves' : 'failure shows in';
}

function cardTask(task: TaskResult, root: string, hasOtherTasks: boolean): CardTask {
  const { problem, cause } = task;
  const [mistake] = namedMistakes(task);
  const line = lineToOpen(task) ?? cause?.line ?? null;
  const id = shortId(task.task);
  return {
    fullId: task.task,
    id,
    title: titleOfTask(task),
    file: escapeText(task.file),
    problem: problem ? { message: escapeText(problem.message), line: problem.line ?? null } : null,
    mistake: mistake
      ? {
          title: escapeText(mistake.title),
          signals: escapeText(mistake.signals.map(({ says }) => says).join('; ')),
          line,
        }
      : cause
        ? {
            title: escapeText(`the ${claimAboutCause(task)} ${cause.function}`),
            signals: escapeText(cause.did ?? ''),
            line,
          }
        : null,
    tests: task.tests.map((test) => cardTest(test, task, root, hasOtherTasks)),
  };
}

function cardTest(test: TestResult, task: TaskResult, root: string, hasOtherTasks: boolean): CardTest {
  const outcome = outcomeOf(test, task);
  const name = escapeText(test.name);
  const id = shortId(task.task);
  return {
    task: id,
    suite: test.suite,
    name,
    title: escapeText(titleOf(test)),
    label: task.reference ? `${id} (reference): ${name}` : hasOtherTasks ? `${id}: ${name}` : name,
    source: escapeText(test.source),
    points: outcome === 'passed' ? test.points : 0,
    maxPoints: test.points,
    outcome,
    isUnwritten: isNotWritten(test),
    finding: escapeText(test.failure?.finding ?? test.failure?.rule?.id ?? test.failure?.summary ?? ''),
    ...(outcome === 'passed'
      ? { ...emptyTexts, output: (test.output ?? []).map(escapeText).join('\n') }
      : describeFailure(test, task, root)),
    file: escapeText(pathIn(root, test.failure?.location?.file ?? task.file)),
    line: test.failure?.location?.line ?? null,
  };
}

/** A test that didn't run counts as failed only if the submission prevented it from running. */
function outcomeOf({ verdict, failure }: TestResult, { problem }: TaskResult): CardTest['outcome'] {
  if (verdict === 'pass') return 'passed';
  if (verdict === 'grader-error' || (verdict === 'not-run' && !failure && !problem)) return 'unjudged';
  return 'failed';
}

type FailureTexts = Pick<CardTest, 'headline' | 'reason' | 'message' | 'output'>;

const emptyTexts: FailureTexts = { headline: '', reason: '', message: '', output: '' };

function describeFailure({ failure }: TestResult, { file, problem }: TaskResult, root: string): FailureTexts {
  if (problem || !failure) {
    const text = problem ? escapeText(`${TEXT.notRun}: ${file} can't be loaded.`) : `${TEXT.notRun}.`;
    return { headline: text, reason: text, message: text, output: '' };
  }
  const view = failureView(failure, root);
  const withoutOutput = { ...view, output: [] };
  return {
    headline: view.summary,
    reason: failureLines({ ...withoutOutput, history: null, schedule: [] }, WIDTH).join('\n'),
    message: failureLines(withoutOutput, WIDTH).join('\n'),
    output: view.output.join('\n'),
  };
}

/** The mark that `grade class` has decided, which may differ from the tests' points. */
export interface ClassMark extends Points {
  /** The cause of any difference. */
  readonly adjustedBy: 'late penalty' | 'instructor';
}

const ADJUSTMENT_NAMES = { 'late penalty': 'Late penalty', instructor: 'Mark set by your instructor' } as const;

/** Makes the mark the card's total. Some platforms add up the tests, so the difference becomes one more test. */
export function withClassMark(card: ReportCard, { points, maxPoints, adjustedBy }: ClassMark): ReportCard {
  // A file that can't be loaded has a mark too.
  const marked = { ...card, points, maxPoints, isLoaded: true };
  const difference = roundPoints(points - card.points);
  if (difference === 0) return marked;
  const name = ADJUSTMENT_NAMES[adjustedBy];
  const text = `${name}: your mark is ${points} of ${plural(maxPoints, 'point')}. The tests gave ${card.points}.`;
  const test: CardTest = {
    task: 'mark',
    suite: 'mark',
    name,
    title: name,
    label: name,
    source: 'your course',
    points: difference,
    maxPoints: 0,
    outcome: difference < 0 ? 'failed' : 'passed',
    isUnwritten: false,
    headline: text,
    reason: text,
    message: text,
    finding: name,
    output: '',
    file: card.tasks[0]?.file ?? '',
    line: null,
  };
  const task: CardTask = {
    fullId: 'mark',
    id: 'mark',
    title: name,
    file: test.file,
    problem: null,
    mistake: null,
    tests: [test],
  };
  return {
    ...marked,
    summary: `${text}\n\n${card.summary}`,
    tasks: [...card.tasks, task],
    tests: [...card.tests, test],
  };
}
