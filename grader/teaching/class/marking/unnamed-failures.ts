import { failureToDiagnose } from '../../../grading/diagnosis/needs-diagnosis.ts';
import { canonicalText } from '../../../harness/kernel/plain.ts';
import { equalsCheckpoint } from '../../../grading/results/checkpoint-outcome.ts';
import type { FailedTestResult } from '../../../grading/results/counterexample.ts';
import { likelyMistakeId } from '../../../grading/results/likely-mistake.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { mutantOutcomeOf } from '../../../grading/results/mutant-outcome.ts';
import { compareTexts } from '../compare-texts.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** Submissions that fail one step of a task alike, for a reason that no mistake names. */
export interface UnnamedGroup {
  readonly task: Task;
  /** Their common outcome, as text. */
  readonly behaviour: string;
  readonly submissions: readonly StoredSubmission[];
  /** The shortest of their files, if any is stored. `shown` is its counterexample. */
  readonly source: string | undefined;
  readonly shown: FailedTestResult;
}

/** Returns the counterexample if its report names no mistake, unless the file fails as an unattempted step does. */
export function unnamedFailureOf(result: TaskResult): FailedTestResult | undefined {
  const shown = failureToDiagnose(result);
  return shown && likelyMistakeId(result) === undefined && !equalsCheckpoint(result, shown.step ?? 0)
    ? shown
    : undefined;
}

/** Groups the unnamed failures by task, step and behaviour, biggest group first. */
export function groupUnnamedFailures({
  submissions,
  tasks,
}: {
  readonly submissions: readonly StoredSubmission[];
  readonly tasks: readonly Task[];
}): readonly UnnamedGroup[] {
  const groups = tasks.flatMap((task) => {
    const failures = submissions.flatMap((submission) => {
      const stored = submission.tasks.find(({ result }) => result.task === task.id);
      const shown = stored && unnamedFailureOf(stored.result);
      if (!shown) return [];
      const behaviour = canonicalText(mutantOutcomeOf(stored.result, shown.step));
      return { submission, source: stored.source, shown, behaviour };
    });
    return [...Map.groupBy(failures, ({ behaviour }) => behaviour)].map(([behaviour, alike]): UnnamedGroup => {
      const { source, shown } = alike.reduce((shortest, one) =>
        (one.source?.length ?? Infinity) < (shortest.source?.length ?? Infinity) ? one : shortest,
      );
      return { task, behaviour, submissions: alike.map(({ submission }) => submission), source, shown };
    });
  });
  return groups.sort(
    (a, b) =>
      b.submissions.length - a.submissions.length ||
      compareTexts(a.task.id, b.task.id) ||
      (a.shown.step ?? 0) - (b.shown.step ?? 0) ||
      compareTexts(a.behaviour, b.behaviour),
  );
}
