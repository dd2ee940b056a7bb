import { counterexampleOf, type FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { isFaultyPlace } from '../results/place.ts';
import { hasNameOrTitle } from '../results/test-title.ts';
import type { ChecklistItem } from './checklist.ts';
import type { LoadedChecklistItem, LoadedMistake } from './load-mistakes.ts';
import { diagnosisOf, matchSignatures } from './match-signatures.ts';

const MISTAKES_MAX = 3;

/** If no mistake is named, adds those whose mutants fail the counterexample as the file does, closest first. */
export function withUnconfirmedMistakes(result: TaskResult, mistakes: readonly LoadedMistake[]): TaskResult {
  const test = counterexampleOf(result);
  if (!test || result.diagnoses?.length) return result;
  const possible = mistakes.filter((mistake) => isPossible(mistake, result, test));
  const unconfirmedMistakes = matchSignatures(result, test, possible).slice(0, MISTAKES_MAX).map(diagnosisOf);
  return unconfirmedMistakes.length > 0 ? { ...result, unconfirmedMistakes } : result;
}

/** Returns the titles of the unconfirmed mistakes, then a course's checklist, which always gets a place if it applies. */
export function mistakesToCheck(
  result: TaskResult,
  test: FailedTestResult,
  checklist: readonly LoadedChecklistItem[],
): readonly string[] {
  const step = result.blamedStep ?? test.step;
  const items = checklist
    .filter((item) => isPossible(item, result, test))
    .filter((item) => item.tests?.some((key) => hasNameOrTitle(test, key)) ?? (item.step ?? step) === step);
  const fitting = (result.unconfirmedMistakes ?? []).slice(0, MISTAKES_MAX - Math.min(items.length, 1));
  return [...new Set([...fitting, ...items].map(({ title }) => title))].slice(0, MISTAKES_MAX);
}

function isPossible(
  { task, step = 0, affects }: ChecklistItem & { readonly task: string | null },
  result: TaskResult,
  test: FailedTestResult,
): boolean {
  const { place } = test.failure;
  const faulty = place && isFaultyPlace(place) ? place.function : undefined;
  return (
    (task ?? result.task) === result.task &&
    // A later step's mistake would give that step away.
    step <= (result.blamedStep ?? test.step ?? Infinity) &&
    (faulty === undefined || (affects?.includes(faulty) ?? true))
  );
}
