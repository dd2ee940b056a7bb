import { isRewritten } from '../results/planned-failure.ts';
import { behavesAsCheckpoint, equalsCheckpoint } from '../results/checkpoint-outcome.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import { plural } from '../../base/text/grammar.ts';
import { createComparer, type Comparison } from './compare-outcomes.ts';
import type { LoadedMistake } from './load-mistakes.ts';

export type RecordedMistake = Pick<LoadedMistake, 'id' | 'title' | 'added' | 'affects' | 'outcomes'>;

/** A mistake, and how the closest of its mutants compares with a file. */
export interface SignatureMatch extends Comparison {
  readonly mistake: RecordedMistake;
}

/** If more mistakes behave alike, they are only things to check. */
export const NAMED_MAX = 2;

/** A narrow mistake also fits a file whose bug is broader. So known mistakes must explain this share of its failures. */
const EXPLAINED_SHARE_MIN = 2 / 3;

/** Returns the mistakes with a mutant that fails the shown example or run as the file does, closest first. */
export function matchSignatures(
  result: TaskResult,
  shown: FailedTestResult,
  mistakes: readonly RecordedMistake[],
): readonly SignatureMatch[] {
  return closestOfEach(compareAll(result, shown, mistakes).matches.filter(({ fitsShown }) => fitsShown));
}

/**
 * Returns the mistake whose wrong values the file gives wherever its mutant fails, or the two that fit equally well.
 * A course's own come first. Only `candidates` are named, but all `mistakes` may explain the file's other failures.
 *
 * If three mistakes fit equally well, only a course's own are named. None is named if known mistakes explain less than
 * two thirds of the file's failures. A file that fails as the unattempted step does gets only one of that step's
 * `plannedMistakes`.
 */
export function nameBySignature(
  result: TaskResult,
  shown: FailedTestResult,
  candidates: readonly RecordedMistake[],
  mistakes: readonly RecordedMistake[],
): readonly Diagnosis[] {
  const { failures, matches } = compareAll(result, shown, mistakes);
  const fitting = matches.filter(({ fitsShown, mistake }) => fitsShown && candidates.includes(mistake));
  const step = shown.step ?? 0;
  const { plannedMistakes = [], question } = result.steps?.[step - 1] ?? {};
  const isPlanned = ({ mistake }: SignatureMatch): boolean => plannedMistakes.includes(mistake.id);
  const planned = closestOfEach(fitting.filter(isPlanned)).slice(0, 1);
  // An untouched step fails as several mutants do, so only the step's planned mistake is named.
  if (equalsCheckpoint(result, step) && !isRewritten(result, step)) return planned.map(diagnosisOf);
  const named = explainsMost(matches, failures) ? chooseExact(fitting, failures, shown, isPlanned) : [];
  // The simple version of a trap has other wrong values in another design.
  const isSimpleVersion = named.length === 0 && question !== undefined && behavesAsCheckpoint(result, step);
  return (isSimpleVersion ? planned : named).map(diagnosisOf);
}

function explainsMost(matches: readonly SignatureMatch[], failures: readonly string[]): boolean {
  const explained = new Set(matches.filter(({ isExact }) => isExact).flatMap(({ sameFailures }) => sameFailures));
  return failures.filter((one) => explained.has(one)).length >= EXPLAINED_SHARE_MIN * failures.length;
}

/** Returns the closest of the exact matches, unless too many are equally close. */
function chooseExact(
  fitting: readonly SignatureMatch[],
  failures: readonly string[],
  shown: FailedTestResult,
  isPlanned: (match: SignatureMatch) => boolean,
): readonly SignatureMatch[] {
  const exact = closestOfEach(fitting.filter(({ isExact }) => isExact));
  const best = exact.filter(({ similarity }) => similarity === exact[0]?.similarity);
  // Many bugs break a rule in the same runs, so without a wrong row, the faulty function must agree too.
  const faulty = shown.failure.cause?.function ?? '';
  const isProven = ({ hasRows, mistake }: SignatureMatch): boolean =>
    hasRows || (mistake.affects?.includes(faulty) ?? false);
  // A course's signature also has the course's tests, so it may be less similar although it explains every failure.
  const explainsAll = ({ sameFailures }: SignatureMatch): boolean =>
    failures.every((one) => sameFailures.includes(one));
  const added = exact.filter((one) => one.mistake.added && isProven(one) && (best.includes(one) || explainsAll(one)));
  const shipped = best.filter(({ mistake }) => !mistake.added);
  const rivals = shipped.some(isPlanned) ? shipped.filter(isPlanned) : shipped;
  const named = best.every(isProven) && added.length + rivals.length <= NAMED_MAX ? [...added, ...rivals] : added;
  return named.length <= NAMED_MAX ? named : [];
}

function compareAll(
  result: TaskResult,
  shown: FailedTestResult,
  mistakes: readonly RecordedMistake[],
): { readonly failures: readonly string[]; readonly matches: readonly SignatureMatch[] } {
  const { failures, compareWith } = createComparer(result, shown);
  const matches = mistakes.flatMap((mistake) =>
    (mistake.outcomes ?? []).flatMap((outcome) => {
      const comparison = compareWith(outcome);
      return comparison ? [{ ...comparison, mistake }] : [];
    }),
  );
  return { failures, matches };
}

function closestOfEach(matches: readonly SignatureMatch[]): readonly SignatureMatch[] {
  const sorted = matches.toSorted((a, b) => b.similarity - a.similarity);
  return sorted.filter((match) => match === sorted.find(({ mistake }) => mistake === match.mistake));
}

export function diagnosisOf({ mistake: { id, title }, hasRows, sameFailures: { length } }: SignatureMatch): Diagnosis {
  const says = hasRows
    ? `the code gives the same wrong result as this mistake in ${plural(length, 'example')}`
    : 'the code breaks the same rule in the same way as this mistake';
  return { mistake: id, title, signals: [{ kind: hasRows ? 'test' : 'rule', says }] };
}
