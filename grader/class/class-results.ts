import type { Mistake } from '../diagnosis/mistake.ts';
import type { Results, Task, TaskResult, TestResult, Verdict } from '../results/model.ts';
import { compareTexts } from './compare-texts.ts';
import { findSameCode, type SameCode } from './same-code.ts';
import type { ClassSettings } from './settings.ts';
import { dealtTo } from './shard.ts';
import type { StoredSubmission } from './stored.ts';

/** All that is known of a class, for whoever writes it down. */
export interface ClassResults {
  readonly settings: ClassSettings;
  /** In the order of their ids. */
  readonly submissions: readonly StoredSubmission[];
  /** Ids of those that have no result yet. */
  readonly open: readonly string[];
  /** The tasks that somebody has written, in the workbook's order. */
  readonly tasks: readonly Task[];
  readonly workbookTasks: readonly Task[];
  readonly sameCode: readonly SameCode[];
}

export interface MadeMistake {
  readonly mistake: Mistake;
  readonly task: string;
  /** The submissions that most likely have it. */
  readonly by: readonly StoredSubmission[];
}

const STOPPED: ReadonlySet<Verdict> = new Set(['timeout', 'memory', 'output-limit', 'crashed']);

export function classResults(
  settings: ClassSettings,
  submissions: readonly StoredSubmission[],
  workbookTasks: readonly Task[],
  root: string,
): ClassResults {
  const tasks = workbookTasks.filter(({ id }) => submissions.some((one) => resultOf(one, id)));
  const graded = new Set(submissions.map(({ id }) => id));
  return {
    settings,
    submissions,
    open: dealtTo(settings.shard, settings.submissions).filter((id) => !graded.has(id)),
    tasks,
    workbookTasks,
    sameCode: findSameCode(root, tasks, submissions),
  };
}

/** What a submission has reached in a task; undefined where it has not been written. */
export function resultOf({ tasks }: StoredSubmission, task: string): TaskResult | undefined {
  return tasks.find(({ result, isStarter }) => result.task === task && !isStarter)?.result;
}

/** A submission's results as those of a run. */
export function asRun({ tasks }: StoredSubmission): Results {
  return { tasks: tasks.map(({ result }) => result) };
}

/** What most likely went wrong, the commonest first. Only the likeliest mistake of a submission in a task counts. */
export function mistakesMade(
  { submissions, tasks }: ClassResults,
  mistakes: readonly Mistake[],
): readonly MadeMistake[] {
  const made = new Map<string, { readonly mistake: Mistake; readonly task: string; readonly by: StoredSubmission[] }>();
  for (const submission of submissions) {
    for (const { id: task } of tasks) {
      const likeliest = resultOf(submission, task)?.diagnoses?.[0]?.mistake;
      const mistake = mistakes.find(({ id }) => id === likeliest);
      if (!mistake) continue;
      const key = `${task} ${mistake.id}`;
      const known = made.get(key) ?? { mistake, task, by: [] };
      known.by.push(submission);
      made.set(key, known);
    }
  }
  return [...made.values()].sort(
    (a, b) => b.by.length - a.by.length || compareTexts(a.task, b.task) || compareTexts(a.mistake.id, b.mistake.id),
  );
}

/** Who had to be stopped, and in which tests. */
export function stoppedTests(
  submission: StoredSubmission,
): readonly { readonly task: string; readonly test: TestResult }[] {
  return submission.tasks.flatMap(({ result }) =>
    result.tests.filter(({ verdict }) => STOPPED.has(verdict)).map((test) => ({ task: result.task, test })),
  );
}
