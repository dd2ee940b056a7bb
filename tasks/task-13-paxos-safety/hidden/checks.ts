import { canonicalText, plainProblem, wrong, type Check } from '#harness/suite';
import type { BallotNumber, NodeId, PaxosTrace, Value, ValueProposed } from '#tasks/task-13-paxos-safety';

/** The acceptors in `by` forced the value of ballot `n`. */
export interface ExpectedExplanation {
  readonly n: BallotNumber;
  readonly by: readonly NodeId[];
}

/** Requires explain to return these ballots in order, each with the step and value of its first proposal. */
export function explainsBallots(trace: PaxosTrace, expected: readonly ExpectedExplanation[]): Check {
  const formatBallots = (explanations: readonly Pick<ExpectedExplanation, 'n'>[]): string =>
    explanations.map(({ n }) => n).join(', ') || 'none';
  const formatAcceptors = (by: readonly NodeId[]): string => [...new Set(by)].sort().join(' and ') || 'nobody';
  const steps = expected.map(({ n }) => trace.events.findIndex((event) => event.type === 'accept' && event.n === n));
  return (outcomes) => {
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
