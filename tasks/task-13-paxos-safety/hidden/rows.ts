import { canonicalText, findHistoryViolations, historyShown, plainProblem, wrong, type Row } from '#harness/suite';
import type {
  BallotNumber,
  NodeId,
  PaxosRule,
  PaxosTrace,
  PromiseGiven,
  Value,
  ValueProposed,
  Violated,
  VoteCast,
} from '#tasks/task-13-paxos-safety';

export const promise = (from: NodeId, n: BallotNumber, reported?: readonly [BallotNumber, Value]): PromiseGiven => ({
  type: 'promise',
  from,
  n,
  acceptedN: reported?.[0] ?? null,
  acceptedV: reported?.[1] ?? null,
});

export const accept = (n: BallotNumber, v: Value): ValueProposed => ({ type: 'accept', n, v });

export const vote = (from: NodeId, n: BallotNumber, v: Value): VoteCast => ({ type: 'accepted', from, n, v });

/**
 * Makes a row of `checkTrace` ignore a report of a rule that a later step adds, so that a bug in that rule fails only
 * its own step. Step 3 repeats the rows unchanged.
 */
export function ignoring(laterRules: readonly PaxosRule[], row: Row): Row {
  const trace = row.calls[0]?.args?.[0] as PaxosTrace;
  const isIgnored = ({ violated, step = -1 }: Partial<Violated>): boolean =>
    violated !== undefined &&
    laterRules.includes(violated) &&
    trace.events[step]?.type === (violated === 'P2C' ? 'accept' : 'accepted') &&
    // The report may be an earlier rule's violation under a wrong name.
    findHistoryViolations(trace).every((found) => found.step !== step || laterRules.includes(found.rule));
  return {
    ...row,
    check: (outcomes) => (isIgnored(outcomes.at(-1)?.result ?? {}) ? undefined : row.check?.(outcomes)),
  };
}

export interface ExpectedExplanation {
  readonly n: BallotNumber;
  readonly by: readonly NodeId[];
}

/** Builds a row that calls `explain`, and expects these ballots in order, each forced by the acceptors in `by`. */
export function explainRow(
  name: string,
  trace: PaxosTrace,
  expected: readonly ExpectedExplanation[],
  because: string,
): Row {
  const formatBallots = (explanations: readonly Pick<ExpectedExplanation, 'n'>[]): string =>
    explanations.map(({ n }) => n).join(', ') || 'none';
  const formatAcceptors = (by: readonly NodeId[]): string => [...new Set(by)].sort().join(' and ') || 'nobody';
  const steps = expected.map(({ n }) => trace.events.findIndex((event) => event.type === 'accept' && event.n === n));
  return {
    name,
    shown: historyShown('explain', trace),
    calls: [{ call: 'explain', args: [trace] }],
    check: (outcomes) => {
      const result = outcomes.at(-1)?.result;
      if (!Array.isArray(result) || !result.every(isExplanation))
        return plainProblem(
          `explain returned ${canonicalText(result)}; expected an array of explanations`,
          wrong.result(),
        );
      const explained = result as readonly {
        readonly step: number;
        readonly n: number;
        readonly v: Value;
        readonly forcedBy: readonly NodeId[];
      }[];
      if (formatBallots(explained) !== formatBallots(expected))
        return plainProblem(
          `explain returned the ballots ${formatBallots(explained)}; expected every ballot that proposed a value, in ` +
            `order: ${formatBallots(expected)}`,
          wrong.result(),
        );
      for (const [i, { n, by }] of expected.entries()) {
        const actual = formatAcceptors(explained[i]?.forcedBy ?? []);
        if (actual !== formatAcceptors(by))
          return plainProblem(
            `forcedBy of ballot ${n} lists ${actual}; expected ${formatAcceptors(by)}`,
            wrong.result(i, 'forcedBy'),
          );
      }
      const incorrect = explained.find(
        ({ step, v }, i) => step !== steps[i] || (trace.events[step] as ValueProposed).v !== v,
      );
      return (
        incorrect &&
        plainProblem(
          `the explanation of ballot ${incorrect.n} has step ${incorrect.step} and value ${canonicalText(incorrect.v)}; expected the step and value of that ballot's first proposal`,
          wrong.result(
            explained.indexOf(incorrect),
            incorrect.step === steps[explained.indexOf(incorrect)] ? 'v' : 'step',
          ),
        )
      );
    },
    because,
  };
}

function isExplanation(value: unknown): boolean {
  return (
    typeof value === 'object' &&
    value !== null &&
    'forcedBy' in value &&
    Array.isArray(value.forcedBy) &&
    'n' in value &&
    'step' in value &&
    'v' in value
  );
}
