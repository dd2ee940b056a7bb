import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { failsRowsOfMutant } from '../results/mutant-outcome.ts';
import { isFaultyPlace } from '../results/place.ts';
import { hasNameOrTitle } from '../results/test-title.ts';
import { sum } from '../support/sum.ts';
import type { ChecklistItem } from './checklist.ts';
import type { Catalogue, LoadedMistake } from './load-mistakes.ts';

const MISTAKES_MAX = 3;
const COMMON_WORD = /^(?:that|this|with|from|when|have|must|should|does|doesn|than|only|every|each|even|were|their)$/;

/**
 * Returns the titles of the common mistakes that could cause the counterexample, for a file in which none is confirmed.
 * Checklist items and unconfirmed mistakes come first, by relevance. The step's other catalogued mistakes follow.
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
    .filter((item) => item.tests?.some((key) => hasNameOrTitle(test, key)) ?? isInStep(item));
  const catalogued = mistakes.filter(
    (mistake) => mistake.task !== null && isPossible(mistake) && isInStep(mistake) && fitsRows(mistake, result, test),
  );
  const suggested = (result.unconfirmedMistakes ?? []).map(({ title }) => ({
    title,
    ...(test.step && { step: test.step }),
  }));
  const titles = [...sortByRelevance([...items, ...suggested], test), ...catalogued].map(({ title }) => title);
  return [...new Set(titles)].slice(0, MISTAKES_MAX);
}

/**
 * Sorts first the items of the failure's step and function, and those whose titles share words with the failure or with
 * the remarks in its listing. A word's weight is divided among the items that have it.
 */
function sortByRelevance(items: readonly ChecklistItem[], test: FailedTestResult): readonly ChecklistItem[] {
  const { during, violation, summary, place, wrong } = test.failure;
  const path = wrong && 'path' in wrong ? wrong.path : [];
  const remarks = (test.failure.path?.excerpt ?? []).flatMap(({ lines }) => lines.map(({ remark }) => remark));
  const failureStems = stemsOf([during, violation, summary, ...path, ...remarks].join(' '));
  const matches = items.map((item) => ({
    item,
    sharedStems: [...stemsOf(item.title)].filter((stem) => failureStems.has(stem)),
  }));
  const weightOf = (stem: string): number => 1 / matches.filter(({ sharedStems }) => sharedStems.includes(stem)).length;
  return matches
    .map(({ item, sharedStems }) => ({
      item,
      score:
        Number(item.step === test.step) +
        Number(place?.function !== undefined && (item.affects?.includes(place.function) ?? true)) +
        sum(sharedStems.map(weightOf)),
    }))
    .toSorted((a, b) => b.score - a.score)
    .map(({ item }) => item);
}

function stemsOf(text: string): ReadonlySet<string> {
  const words = text.toLowerCase().match(/[a-z]{4,}/g) ?? [];
  return new Set(words.filter((word) => !COMMON_WORD.test(word)).map((word) => word.replace(/(?:ing|ed|s)$/, '')));
}

function fitsRows({ outcomes }: LoadedMistake, result: TaskResult, test: FailedTestResult): boolean {
  return outcomes?.some((outcome) => failsRowsOfMutant(result, test, outcome)) ?? true;
}
