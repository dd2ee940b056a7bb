import { canonicalText, drawnProtocol, firstSeed, lookup, plainProblem, searchRow, wrong } from '#harness/suite';
import type { Row, Searched } from '#harness/suite';
import type { PaxosEvent, PaxosRule, SearchResult } from '#tasks/task-13-paxos-safety';
import { twoBallots, type Fork, type ProtocolOptions } from './models.ts';

interface ProtocolCase extends ProtocolOptions, Omit<Searched, 'protocol'>, Pick<Row, 'tags'> {
  /** Seeds the protocol's random choices, so it must not change. Defaults to `name`, which then must not change. */
  readonly seedText?: string;
}

/** explore gets a variant of Paxos with random names and values, and must find it `broken`, `safe` or `idle`. */
export const protocolRow = ({
  name,
  seedText = name,
  tags = [],
  scope,
  truth,
  because,
  ...options
}: ProtocolCase): Row => ({
  ...searchRow({ name, protocol: drawnProtocol(options, firstSeed, seedText), scope, truth, because }),
  tags,
});

interface SingleRunCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  /** Defaults to 3. */
  readonly acceptors?: number;
  /** The event or events of each step. */
  readonly events: readonly (PaxosEvent | readonly PaxosEvent[])[];
  /** The expected number of states with a chosen value, if no rule is broken. */
  readonly expectedChoiceStates?: number;
  /** The rule that the last event breaks. */
  readonly breaks?: PaxosRule;
}

/**
 * explore gets a model with a single possible run. The expected result is the same however the search deduplicates
 * states: both the violation and the number of states with a chosen value are fixed.
 */
export function singleRunRow({ acceptors = 3, events, expectedChoiceStates, breaks, ...row }: SingleRunCase): Row {
  const steps = events.map((step) => [step].flat());
  // The state is the step index in a one-element array, which `lookup` coerces to that number.
  const model = {
    acceptors: Array.from({ length: acceptors }, (_, i) => `S${i + 1}`),
    start: [0],
    events: lookup([...steps.map((happened) => happened.slice(0, 1)), []]),
    step: lookup(steps.map((happened, i) => ({ state: [i + 1], happened }))),
  };
  return {
    ...row,
    calls: [{ call: 'explore', args: [model, twoBallots] }],
    check: (outcomes) => {
      const { states = 0, statesWithChoice, counterexample } = (outcomes.at(-1)?.result ?? {}) as Partial<SearchResult>;
      if (breaks) {
        const isFound = counterexample?.violated === breaks && counterexample.events.length === events.length;
        return isFound
          ? undefined
          : {
              kind: 'missed-violation',
              message:
                `explore returned the counterexample ${canonicalText(counterexample)}; ` +
                `expected one that breaks ${breaks} and lists all ${events.length} steps`,
              wrong: wrong.result('counterexample'),
            };
      }
      if (counterexample)
        return {
          kind: 'accuses-correct-protocol',
          message: `explore reported a violation of ${counterexample.violated} in a correct protocol`,
          wrong: wrong.result('counterexample'),
        };
      if (statesWithChoice === expectedChoiceStates && states < steps.length)
        return plainProblem(
          `explore counted ${states} states; this run has at least ${steps.length}`,
          wrong.result('states'),
        );
      return statesWithChoice === expectedChoiceStates
        ? undefined
        : {
            kind: 'choice-count',
            message:
              `explore counted ${canonicalText(statesWithChoice)} states with a chosen value; expected ` +
              `${expectedChoiceStates}`,
            details: { actual: statesWithChoice },
            wrong: wrong.result('statesWithChoice'),
          };
    },
    shown: [
      'explore(a protocol with one possible run, shown as one step per line)',
      ...events.map((event) => canonicalText(event)),
    ],
  };
}

/** Builds one row for each order of the two paths, since a search may try either first. */
export function forkRows({ name, before, harmless, harmful, after, because }: Fork): readonly Row[] {
  const pathSteps = (from: string, events: readonly PaxosEvent[], to: string, label: string) => {
    const steps = events.length === 0 ? [[]] : events.map((event) => [event]);
    const stateName = (i: number): string => (i === 0 ? from : i === steps.length ? to : `${label} ${i}`);
    return steps.map((happened, i) => ({ from: stateName(i), happened, to: stateName(i + 1) }));
  };
  return [[harmless, harmful] as const, [harmful, harmless] as const].map(([left, right], i) => {
    const steps = [
      ...pathSteps('start', before, 'fork', 'before'),
      ...pathSteps('fork', left, 'joint', 'left'),
      ...pathSteps('fork', right, 'joint', 'right'),
      ...pathSteps('joint', after, 'end', 'after'),
    ];
    const protocol = { kind: 'listed', acceptors: ['S1', 'S2', 'S3'], steps } as const;
    return {
      ...searchRow({
        name: `two paths lead to the same state${i === 0 ? '' : ' (listed in reverse order)'}: ${name}`,
        protocol,
        scope: twoBallots,
        truth: 'broken',
        because,
      }),
      tags: ['converging-paths'],
    };
  });
}
