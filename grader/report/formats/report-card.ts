import { isNotWritten } from '../../results/is-not-written.ts';
import type { Results, TaskResult, TestResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { failureLines } from '../terminal/failure-lines.ts';
import { failureView } from '../views/failure-view.ts';
import { plain } from '../terminal/paint.ts';
import { pathIn } from '../../support/path-in.ts';
import { linesOf } from '../terminal/task-lines.ts';
import type { Points } from '../../results/total-points.ts';
import { taskView } from '../views/view.ts';
import { shortId } from '../../workbook/task-id.ts';

/**
 * What other systems are told of a grading: each test has all of its points or none, and the totals are their sum.
 * Plain JSON; every text has been through `escapeText`, so none has a control character or half a character in it.
 */
export interface ReportCard extends Points {
  /** Why there can be no grade, which is never the learner's doing; else null. */
  readonly withheld: string | null;
  /** What is said above the tests, in lines: points, the likely mistake, and what to do next. */
  readonly summary: string;
  /** Whether any test could be run. */
  readonly isLoaded: boolean;
  readonly tasks: readonly CardTask[];
  /** The tests of all tasks. */
  readonly tests: readonly CardTest[];
}

export interface CardTask {
  /** Such as `task-03`. */
  readonly id: string;
  readonly title: string;
  readonly file: string;
  /** Why no test could be run; else null. */
  readonly problem: { readonly message: string; readonly line: number | null } | null;
  /** The most likely mistake; else null. */
  readonly mistake: { readonly title: string; readonly signs: string; readonly line: number | null } | null;
  readonly tests: readonly CardTest[];
}

export interface CardTest extends Points {
  readonly task: string;
  readonly suite: string;
  readonly name: string;
  /** The name with its task's, where there are several tasks. */
  readonly label: string;
  readonly source: string;
  /** `unjudged` is what was not run, or spoilt, without the learner's doing. */
  readonly outcome: 'passed' | 'failed' | 'unjudged';
  /** Whether it failed only because a function is still a starter's. */
  readonly isUnwritten: boolean;
  /** What went wrong: in a sentence; with its circumstances; and with the schedule that led there. Empty unless it did. */
  readonly headline: string;
  readonly reason: string;
  readonly message: string;
  /** Which rule broke or what was found: with the place, that tells failures apart. */
  readonly finding: string;
  /** What the code printed. */
  readonly output: string;
  readonly file: string;
  readonly line: number | null;
}

const WIDTH = 100;

export function reportCard(result: Results, root: string): ReportCard {
  const tasks = result.tasks.map((task) => cardTask(task, root, result.tasks.length > 1));
  const tests = tasks.flatMap((task) => task.tests);
  const withheld = withheldBy(result, tests);
  return {
    points: tests.reduce((sum, { points }) => sum + points, 0),
    maxPoints: tests.reduce((sum, { maxPoints }) => sum + maxPoints, 0),
    withheld,
    summary:
      withheld === null
        ? summaryOf(result, root)
        : `${withheld}\nThere is no grade yet. Hand in again later, or tell whoever runs the course.`,
    isLoaded: tasks.some(({ problem }) => problem === null),
    tasks,
    tests,
  };
}

function withheldBy({ graderError, interrupted }: Results, tests: readonly CardTest[]): string | null {
  const unjudged = tests.find(({ outcome }) => outcome === 'unjudged');
  if (interrupted) return 'The grading was interrupted before it was over.';
  if (graderError === undefined && !unjudged) return null;
  return `The grader itself is at fault, not your code. ${escapeText(graderError ?? unjudged?.headline ?? '')}`.trimEnd();
}

/** What the terminal says, without the tests: they are told one by one. */
function summaryOf({ tasks }: Results, root: string): string {
  const lines = tasks.map((task) =>
    linesOf({ ...taskView(task, root), results: [] }, { root, width: WIDTH, paint: plain }).join('\n'),
  );
  return lines.join('\n\n');
}

function cardTask(task: TaskResult, root: string, hasOthers: boolean): CardTask {
  const { problem, cause, diagnoses: [mistake] = [] } = task;
  const id = shortId(task.task);
  return {
    id,
    title: escapeText(task.title),
    file: escapeText(task.file),
    problem: problem ? { message: escapeText(problem.message), line: problem.line ?? null } : null,
    mistake: mistake
      ? {
          title: escapeText(mistake.title),
          signs: escapeText(mistake.signs.map(({ says }) => says).join('; ')),
          line: mistake.signs.find(({ line }) => line !== undefined)?.line ?? cause?.line ?? null,
        }
      : cause
        ? {
            title: escapeText(`it goes wrong in ${cause.function}`),
            signs: escapeText(cause.did ?? ''),
            line: cause.line ?? null,
          }
        : null,
    tests: task.tests.map((test) => cardTest(test, task, root, hasOthers)),
  };
}

function cardTest(test: TestResult, task: TaskResult, root: string, hasOthers: boolean): CardTest {
  const outcome = outcomeOf(test, task);
  const name = escapeText(test.name);
  const id = shortId(task.task);
  return {
    task: id,
    suite: test.suite,
    name,
    label: hasOthers ? `${id}: ${name}` : name,
    source: escapeText(test.source),
    points: outcome === 'passed' ? test.points : 0,
    maxPoints: test.points,
    outcome,
    isUnwritten: isNotWritten(test),
    finding: escapeText(test.failure?.finding ?? test.failure?.rule?.id ?? test.failure?.summary ?? ''),
    ...(outcome === 'passed'
      ? { ...silence, output: (test.output ?? []).map(escapeText).join('\n') }
      : wordsAbout(test, task, root)),
    file: escapeText(pathIn(root, test.failure?.location?.file ?? task.file)),
    line: test.failure?.location?.line ?? null,
  };
}

/** A test that wasn't run is the learner's loss only where their code is why. */
function outcomeOf({ verdict, failure }: TestResult, { problem }: TaskResult): CardTest['outcome'] {
  if (verdict === 'pass') return 'passed';
  if (verdict === 'grader-error' || (verdict === 'not-run' && !failure && !problem)) return 'unjudged';
  return 'failed';
}

type Words = Pick<CardTest, 'headline' | 'reason' | 'message' | 'output'>;

const silence: Words = { headline: '', reason: '', message: '', output: '' };

function wordsAbout({ failure }: TestResult, { file, problem }: TaskResult, root: string): Words {
  if (problem) {
    const text = escapeText(`Not run: ${file} can't be loaded as it is.`);
    return { headline: text, reason: text, message: text, output: '' };
  }
  if (!failure) return { ...silence, headline: 'Not run.', reason: 'Not run.', message: 'Not run.' };
  const view = failureView(failure, root);
  const told = { ...view, output: [] };
  return {
    headline: view.summary,
    reason: failureLines({ ...told, history: null, schedule: [] }, WIDTH).join('\n'),
    message: failureLines(told, WIDTH).join('\n'),
    output: view.output.join('\n'),
  };
}
