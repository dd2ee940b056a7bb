import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { failsRowsOfMutant } from '../results/mutant-outcome.ts';
import { isFaultyPlace } from '../results/place.ts';
import { sum } from '../support/sum.ts';
import type { ChecklistItem } from './checklist.ts';
import type { Catalogue, LoadedMistake } from './load-mistakes.ts';

const MISTAKES_MAX = 3;
const COMMON_WORD = /^(?:that|this|with|from|when|have|must|should|does|doesn|than|only|every|each|even|were|their)$/;

/**
 * Returns the titles of the common mistakes that could cause the counterexample, for a file in which none is confirmed.
 * The checklist's and those that signals suggest come first, and then the step's other catalogued mistakes.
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
  const isInStep = (one: ChecklistItem): boolean => one.step === undefined || one.step === step;
  const items = checklist
    .filter(isPossible)
    .filter((item) => item.tests?.some((key) => key === test.name || key === test.title) ?? isInStep(item));
  const catalogued = mistakes.filter(
    (mistake) => mistake.task !== null && isPossible(mistake) && isInStep(mistake) && fitsRows(mistake, result, test),
  );
  const suggested = (result.unconfirmedMistakes ?? []).map(({ title }) => ({
    title,
    ...(test.step && { step: test.step }),
  }));
  const titles = [...byRelevance([...items, ...suggested], test), ...catalogued].map(({ title }) => title);
  return [...new Set(titles)].slice(0, MISTAKES_MAX);
}

/** Prefers the failure's step and function, and titles that share words with it. A word that many share says little. */
function byRelevance(items: readonly ChecklistItem[], test: FailedTestResult): readonly ChecklistItem[] {
  const { during, violation, summary, place, wrong } = test.failure;
  const path = wrong && 'path' in wrong ? wrong.path : [];
  const described = stemsOf([during, violation, summary, ...path].join(' '));
  const stems = items.map(({ title }) => stemsOf(title));
  const weightOf = (stem: string): number =>
    described.has(stem) ? 1 / stems.filter((all) => all.has(stem)).length : 0;
  const scores = items.map(
    ({ step, affects }, i) =>
      Number(step === test.step) +
      Number(place?.function !== undefined && (affects?.includes(place.function) ?? true)) +
      sum([...(stems[i] ?? [])].map(weightOf)),
  );
  return items.toSorted((a, b) => (scores[items.indexOf(b)] ?? 0) - (scores[items.indexOf(a)] ?? 0));
}

function stemsOf(text: string): ReadonlySet<string> {
  const words = text.toLowerCase().match(/[a-z]{4,}/g) ?? [];
  return new Set(words.filter((word) => !COMMON_WORD.test(word)).map((word) => word.replace(/(?:ing|ed|s)$/, '')));
}

function fitsRows({ outcomes }: LoadedMistake, result: TaskResult, test: FailedTestResult): boolean {
  return outcomes?.some((outcome) => failsRowsOfMutant(result, test, outcome)) ?? true;
}
