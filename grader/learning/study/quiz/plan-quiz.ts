import { shuffled } from '../../../harness/kernel/random.ts';
import { quizRandom } from './quiz-random.ts';
import type { Variant } from './variants.ts';

/**
 * Returns the variant of each question. The topics take turns, and so do each topic's variants. The plan is shorter
 * than `count` if all variants reach their limits.
 */
export function planQuiz(variants: readonly Variant[], seed: number, count: number): readonly Variant[] {
  const random = quizRandom(seed, 'quiz');
  const topics = [...new Set(variants.map(({ topic }) => topic))];
  const queues = shuffled(topics, random).map((name) =>
    shuffled(
      variants.filter(({ topic }) => topic === name),
      random,
    ),
  );
  const plan: Variant[] = [];
  while (plan.length < count && queues.some(({ length }) => length > 0)) {
    for (const queue of queues) {
      const variant = queue.shift();
      if (!variant) continue;
      plan.push(variant);
      if (variant.limit === undefined || plan.filter((one) => one === variant).length < variant.limit)
        queue.push(variant);
    }
  }
  return plan.slice(0, count);
}
