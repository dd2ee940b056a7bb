import { canonicalText, isRecord } from '../../harness/kernel/plain.ts';
import type { Classified, FaultClass, Observation } from './parts.ts';
import type { Row } from '../../harness/suite/row.ts';
import { plainProblem, type CheckResult } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/**
 * Table-test rows for task 16's `classifyFault`. A row checks the returned fault class, then checks that the returned
 * witness (a subset of the observations) proves that class on its own. The `timing` class is optional.
 */

interface RowDescription {
  readonly name: string;
  readonly because: string;
}

/**
 * Builds a row that classifies the observations `seen`. `is` is the expected class, ignoring lateness. Throws if the
 * grader's own classification differs from `is`.
 */
export function classRow({
  name,
  because,
  is,
  seen,
}: RowDescription & { readonly is: FaultClass; readonly seen: readonly Observation[] }): Row {
  const expected = classOf(seen);
  if (expected !== is)
    throw new Error(`The observations “${name}” are declared as ${is}, but their class is ${expected}.`);
  return {
    name,
    inputs: { observed: seen.map(({ kind }) => kind) },
    calls: [{ call: 'classifyFault', args: [seen] }],
    check: (outcomes) => checkClassification(seen, outcomes.at(-1)?.result),
    because,
    reasons: { witness: 'A witness lists the positions of observations that prove the class, and no irrelevant ones.' },
    shown: seen.map((item, at) => `${at}  ${formatObservation(item)}`),
  };
}

/** Formats an observation, such as `missed a vote, to S2`. */
function formatObservation(item: Observation): string {
  switch (item.kind) {
    case 'restarted':
      return 'restarted';
    case 'signed':
      return `signed ${item.place}: ${item.value}`;
    case 'accused':
      return `accused by ${item.by} of saying ${item.value} for ${item.place}`;
    case 'unheard':
      return `${item.by} heard nothing from it`;
    default:
      return `${item.kind} ${item.message}, to ${item.to}`;
  }
}

/** Builds a row for every sequence of up to `lengthMax` observations from `alphabet`. */
export function everyHistory(alphabet: readonly Observation[], lengthMax: number, because: string): readonly Row[] {
  let histories: readonly (readonly Observation[])[] = [[]];
  const rows: Row[] = [];
  for (let length = 0; length <= lengthMax; length++) {
    rows.push(...histories.map((seen) => classRow({ name: summarizeHistory(seen), because, is: classOf(seen), seen })));
    histories = histories.flatMap((seen) => alphabet.map((next) => [...seen, next]));
  }
  return rows;
}

function summarizeHistory(seen: readonly Observation[]): string {
  return (
    seen.map((item) => (item.kind === 'signed' ? `signed ${item.value} at ${item.place}` : item.kind)).join(', ') ||
    'nothing'
  );
}

/** Returns the weakest fault class that explains the observations. Lateness doesn't count as a fault. */
export function classOf(seen: readonly Observation[]): Exclude<FaultClass, 'timing'> {
  const signed = seen.filter((item) => item.kind === 'signed');
  // Equivocation: the node signed two values for one protocol position (`place`).
  if (signed.some((item) => signed.some((other) => other.place === item.place && other.value !== item.value)))
    return 'byzantine';
  const isUpAfter = (at: number): boolean => {
    const rest = seen.slice(at + 1);
    const restartIndex = rest.findIndex(({ kind }) => kind === 'restarted');
    return (restartIndex < 0 ? rest : rest.slice(0, restartIndex)).some(isSend);
  };
  if (seen.some(({ kind }, at) => kind === 'missed' && isUpAfter(at))) return 'omission';
  return seen.some(({ kind }) => kind === 'missed' || kind === 'restarted') ? 'crash' : 'none';
}

function isSend({ kind }: Observation): boolean {
  return kind === 'sent' || kind === 'signed' || kind === 'late';
}

function isAcceptable(claimed: FaultClass, seen: readonly Observation[]): boolean {
  const expected = classOf(seen);
  return (
    claimed === expected ||
    (claimed === 'timing' && expected !== 'byzantine' && seen.some(({ kind }) => kind === 'late'))
  );
}

function checkClassification(seen: readonly Observation[], result: unknown): CheckResult {
  if (!isClassified(result))
    return plainProblem(
      `it returned ${canonicalText(result)}; expected an object with a class and a witness`,
      wrong.result(),
    );
  const { class: claimed, witness } = result;
  const expected = classOf(seen);
  if (!isAcceptable(claimed, seen))
    return isWeaker(claimed, expected)
      ? {
          kind: 'class-too-weak',
          message: `it returned ${claimed}, which is too weak to explain the observations (${summarizeHistory(seen)}); expected ${expected}`,
          details: { actual: claimed, expected },
          wrong: wrong.result('class'),
        }
      : {
          kind: 'class-too-strong',
          message: `it returned ${claimed}, but ${expected} is enough to explain the observations (${summarizeHistory(seen)})`,
          details: {
            actual: claimed,
            expected,
          },
          wrong: wrong.result('class'),
        };
  const witnessed = [...new Set(witness)].sort((a, b) => a - b).map((at) => seen[at]);
  const prefix = `it returned ${claimed}, but its witness [${witness.join(', ')}]`;
  if (!witnessed.every((item) => item !== undefined))
    return plainProblem(`${prefix} refers to an observation that does not exist`, wrong.result('witness'));
  const chosen = witnessed as readonly Observation[];
  if (!isAcceptable(claimed, chosen))
    return plainProblem(
      `${prefix} doesn't prove that class: the observations in the witness show only the class ${classOf(chosen)}`,
      wrong.result('witness'),
    );
  const irrelevant = chosen.find((item) => !isRelevant(claimed, item, chosen));
  return (
    irrelevant &&
    plainProblem(`${prefix} includes an irrelevant “${irrelevant.kind}” observation`, wrong.result('witness'))
  );
}

const classesByStrength: readonly unknown[] = [
  'none',
  'crash',
  'omission',
  'timing',
  'byzantine',
] satisfies readonly FaultClass[];

function isWeaker(item: FaultClass, other: FaultClass): boolean {
  return classesByStrength.indexOf(item) < classesByStrength.indexOf(other);
}

function isClassified(result: unknown): result is Classified {
  if (!isRecord(result)) return false;
  const { class: claimed, witness } = result;
  return classesByStrength.includes(claimed) && Array.isArray(witness) && witness.every((at) => Number.isInteger(at));
}

/** Whether an observation is relevant to the claimed class, given the whole witness. */
function isRelevant(claimed: FaultClass, item: Observation, all: readonly Observation[]): boolean {
  switch (claimed) {
    case 'none':
      return false;
    case 'crash':
    case 'omission':
    case 'timing':
      return item.kind === 'missed' || item.kind === 'restarted' || isSend(item);
    case 'byzantine':
      return (
        item.kind === 'restarted' ||
        (item.kind === 'signed' &&
          all.some((other) => other.kind === 'signed' && other.place === item.place && other.value !== item.value))
      );
  }
}
