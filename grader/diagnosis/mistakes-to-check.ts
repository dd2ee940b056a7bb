import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { isFaultyPlace } from '../results/place.ts';
import { hasNameOrTitle } from '../results/test-title.ts';
import type { ChecklistItem } from './checklist.ts';
import type { Catalogue } from './load-mistakes.ts';
import { matchSignatures } from './match-signatures.ts';

const MISTAKES_MAX = 3;

/**
 * Returns the titles of the common mistakes that could cause the counterexample, for a file in which none is named.
 * Those whose mutants fail it as the file does come first, closest first. A course's checklist follows, and always gets
 * a place if an item applies.
 */
export function mistakesToCheck(
  result: TaskResult,
  test: FailedTestResult,
  { mistakes, checklist }: Catalogue,
): readonly string[] {
  const { place } = test.failure;
  const step = result.blamedStep ?? test.step;
  const faulty = place && isFaultyPlace(place) ? place.function : undefined;
  const isPossible = (one: ChecklistItem & { readonly task: string | null }): boolean =>
    (one.task ?? result.task) === result.task &&
    // A later step's mistake would give that step away.
    (one.step ?? 0) <= (step ?? Infinity) &&
    (faulty === undefined || (one.affects?.includes(faulty) ?? true));
  const items = checklist
    .filter(isPossible)
    .filter((item) => item.tests?.some((key) => hasNameOrTitle(test, key)) ?? (item.step ?? step) === step);
  const fitting = matchSignatures(result, test, mistakes.filter(isPossible))
    .slice(0, MISTAKES_MAX - Math.min(items.length, 1))
    .map(({ mistake }) => mistake);
  return [...new Set([...fitting, ...items].map(({ title }) => title))].slice(0, MISTAKES_MAX);
}
