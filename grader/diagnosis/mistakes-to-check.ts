import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { failsRowsOfMutant } from '../results/mutant-outcome.ts';
import { isFaultyPlace } from '../results/place.ts';
import type { ChecklistItem } from './checklist.ts';
import type { Catalogue, LoadedMistake } from './load-mistakes.ts';

const MISTAKES_MAX = 3;
const SHARED_WORD_WEIGHT = 0.4;
const COMMON_WORD = /^(?:that|this|with|from|when|have|must|should|does|doesn|than|only|every|each|even|were|their)$/;

/**
 * Returns the titles of the common mistakes that could cause the counterexample, for a file in which none is confirmed.
 * Those that signals suggest come first, then the checklist's, and then the step's other catalogued mistakes.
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
    .filter((item) => item.tests?.some((key) => key === test.name || key === test.title) ?? isInStep(item))
    .toSorted((a, b) => relevanceOf(b, test) - relevanceOf(a, test));
  const catalogued = mistakes.filter(
    (mistake) => mistake.task !== null && isPossible(mistake) && isInStep(mistake) && fitsRows(mistake, result, test),
  );
  const titles = [...(result.unconfirmedMistakes ?? []), ...items, ...catalogued].map(({ title }) => title);
  return [...new Set(titles)].slice(0, MISTAKES_MAX);
}

/** Only orders the items. It prefers the failure's step and function, and titles that use the words of its description. */
function relevanceOf({ title, affects, step }: ChecklistItem, { step: shownStep, failure }: FailedTestResult): number {
  const name = failure.place?.function;
  const described = stemsOf([failure.during, failure.violation ?? failure.summary].join(' '));
  const sharedCount = [...stemsOf(title)].filter((stem) => described.has(stem)).length;
  return (
    Number(step === shownStep) +
    Number(name !== undefined && (affects?.includes(name) ?? true)) +
    sharedCount * SHARED_WORD_WEIGHT
  );
}

function stemsOf(text: string): ReadonlySet<string> {
  const words = text.toLowerCase().match(/[a-z]{4,}/g) ?? [];
  return new Set(words.filter((word) => !COMMON_WORD.test(word)).map((word) => word.replace(/(?:ing|ed|s)$/, '')));
}

function fitsRows({ outcomes }: LoadedMistake, result: TaskResult, test: FailedTestResult): boolean {
  return outcomes?.some((outcome) => failsRowsOfMutant(result, test, outcome)) ?? true;
}
