import type { LoadedChecklistItem } from '../../grading/diagnosis/load-mistakes.ts';
import type { Task } from '../../grading/results/model.ts';
import { hasNameOrTitle } from '../../grading/results/test-title.ts';

/** Reports the steps, functions and tests that a task's checklist names, but that the task doesn't have. */
export function checklistProblems(
  { id, manifest }: Task,
  checklist: readonly LoadedChecklistItem[],
): readonly string[] {
  const { steps = [], exports } = manifest;
  const isTest = (key: string): boolean => manifest.tests.some((test) => hasNameOrTitle(test, key));
  return checklist
    .filter(({ task }) => task === id)
    .flatMap(({ file, title, step = 0, affects = [], tests = [] }) =>
      [
        ...(step > steps.length ? [`step ${step}`] : []),
        ...affects.filter((name) => !exports.includes(name)).map((name) => `exported function ${name}`),
        ...tests.filter((key) => !isTest(key)).map((key) => `test “${key}”`),
      ].map((missing) => `${file}: the task has no ${missing}. Correct the item “${title}”.`),
    );
}
