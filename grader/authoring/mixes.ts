import { randomFor, shuffled } from '../harness/kernel/random.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import type { Task } from '../results/model.ts';
import { shortId } from '../workbook/task-id.ts';
import type { Variant } from './variants.ts';

/**
 * A capstone's reference on parts by many hands: each mix has a correct design of each earlier task, drawn from the seed, and each
 * design is in some mix. Whatever a task accepts has to work in the tasks that build on it.
 */
export function mixesOf(root: string, { own = [], ...task }: Task, seed: number): readonly Variant[] {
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
