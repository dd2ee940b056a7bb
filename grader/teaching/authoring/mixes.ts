import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import { designsIn, REFERENCE } from '../../grading/workbook/designs-in.ts';
import type { Task } from '../../grading/results/model.ts';
import { shortId } from '../../grading/workbook/task-id.ts';
import type { Variant } from './variant.ts';

/**
 * Builds compatibility checks for a task that runs on the learner's solutions to earlier tasks (`own`). Each check, or
 * mix, combines the task's reference solution with one correct solution (design) of each earlier task, chosen by the
 * seed. Every design appears in some mix, because code that a task accepts must work in the tasks that build on it.
 */
export function buildMixes(root: string, { own = [], ...task }: Task, seed: number): readonly Variant[] {
  const submission = designsIn(root, task.id)?.get(REFERENCE);
  if (submission === undefined) return [];
  const choices = own.map((earlier) => ({
    earlier,
    designs: shuffled([...(designsIn(root, earlier.id) ?? [])], randomFor(seed, earlier.id)),
  }));
  const count = Math.max(0, ...choices.map(({ designs }) => designs.length));
  return Array.from({ length: count }, (_, nth) => {
    const parts = choices.flatMap(({ earlier, designs }) => {
      const [design, file] = designs[nth % designs.length] ?? [];
      return design === undefined || file === undefined ? [] : [{ design, task: { ...earlier, submission: file } }];
    });
    const design = parts.map((part) => `${shortId(part.task.id)} ${part.design}`).join(', ');
    return { kind: 'mix', design, task: { ...task, submission, own: parts.map((part) => part.task) } };
  });
}
