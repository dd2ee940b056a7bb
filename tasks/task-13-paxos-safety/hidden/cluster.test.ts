import {
  paxosHistory,
  paxosRules,
  plainlyBroken,
  propose,
  table,
  test,
  traces,
  verdictRow,
  type Row,
  type Scenario,
  type Simulated,
} from '#harness/suite';
import type { PaxosEvent, PaxosTrace, PromiseGiven, Value, VoteCast } from '#tasks/task-13-paxos-safety';

const checkers = ['PAXOS-DUR', 'PROMISE-MONO', 'ONE-VALUE', 'P2C', 'AGREE'] as const satisfies Simulated['checkers'];

/** Competing proposers, message loss and crashes produce histories with many ballots and adopted values. */
const randomFaults = (servers: number): Scenario => ({
  name: `${servers} acceptors, three proposers, lost messages and crashes`,
  servers,
  clients: 3,
  network: { loss: 0.2, duplication: 0.2, late: 0.2, lateMsMax: 300 },
  faults: { kinds: ['crash', 'client-crash', 'slow-disk'], episodes: 4, forMs: 1200 },
  workload: { everyMs: 120, command: (count) => propose(`v${count}`) },
  settleWithinMs: 10_000,
});

const recordHistories = async (): Promise<readonly PaxosTrace[]> => {
  const threeAcceptors = await traces({ scenario: randomFaults(3), checkers, seeds: 5 });
  const fiveAcceptors = await traces({ scenario: randomFaults(5), checkers, seeds: 3 });
  return [...threeAcceptors, ...fiveAcceptors].map(paxosHistory);
};

function unpromisedProposalRow({ acceptors, events }: PaxosTrace): Row {
  // Skipping a ballot makes the proposal unsafe under every reading of P2C.
  const n = Math.max(0, ...events.map((event) => event.n)) + 2;
  return verdictRow({
    name: 'a recorded history, followed by a proposal without promises',
    trace: { acceptors, events: [...events, { type: 'accept', n, v: otherValue }] },
    breaks: 'P2C',
    because: 'The recorded events break no rule, but no acceptor has promised the last ballot.',
  });
}

test('accepts a recorded history until an unsafe proposal is added', async () => {
  const histories = await recordHistories();
  const rows = histories.map((trace, i) =>
    verdictRow({
      name: `recorded history ${i + 1}`,
      trace,
      breaks: null,
      because: 'This history comes from a real run of correct nodes, so it breaks no rule.',
    }),
  );
  await table({ rule: paxosRules.proof, rows: [...rows, ...histories.slice(0, 1).map(unpromisedProposalRow)] });
});

// The recorded histories, mutated so that they violate a rule.

interface HistoryMutation {
  readonly name: string;
  /** Returns the mutated history, or the same events if the mutation does not apply. */
  readonly mutate: (events: readonly PaxosEvent[]) => readonly PaxosEvent[];
  readonly because: string;
}

const lastProposedBallot = (events: readonly PaxosEvent[]): number =>
  Math.max(0, ...events.filter(({ type }) => type === 'accept').map(({ n }) => n));
const otherValue: Value = 'another value';

const mutations: readonly HistoryMutation[] = [
  {
    name: "the last ballot's value is replaced",
    mutate: (events) =>
      events.map((event) =>
        event.type !== 'promise' && event.n === lastProposedBallot(events) ? { ...event, v: otherValue } : event,
      ),
    because: "The test changed the last ballot's value. The promises for that ballot do not allow the new value.",
  },
  {
    name: 'the last ballot keeps the promises of only one acceptor',
    mutate: (events) => {
      const [first] = events.filter(
        (event): event is PromiseGiven => event.type === 'promise' && event.n === lastProposedBallot(events),
      );
      return events.filter(
        (event) => event.type !== 'promise' || event.n !== lastProposedBallot(events) || event.from === first?.from,
      );
    },
    because: 'One acceptor is not a majority.',
  },
  {
    name: 'the last acceptor to promise then votes for a lower ballot',
    mutate: (events) => {
      const last = events.findLast((event): event is PromiseGiven => event.type === 'promise');
      const lower = events.find((event) => event.type === 'accept' && event.n < (last?.n ?? 0));
      return last && lower?.type === 'accept'
        ? [...events, { type: 'accepted', from: last.from, n: lower.n, v: lower.v } satisfies VoteCast]
        : events;
    },
    because: 'An acceptor accepted a ballot lower than the one it had promised.',
  },
  {
    name: 'an extra ballot chooses a different value, because its promises omit all earlier votes',
    mutate: (events) => {
      const n = Math.max(...events.map((event) => event.n)) + 1;
      const promisers = [...new Set(events.flatMap((event) => (event.type === 'promise' ? [event.from] : [])))];
      const promises = promisers.map((from): PromiseGiven => ({
        type: 'promise',
        from,
        n,
        acceptedN: null,
        acceptedV: null,
      }));
      return [
        ...events,
        ...promises,
        { type: 'accept', n, v: otherValue },
        ...promisers.map((from): VoteCast => ({ type: 'accepted', from, n, v: otherValue })),
      ];
    },
    because: 'A value was already chosen, and now a different value is chosen too.',
  },
];

test('rejects recorded histories that were edited to break a rule', async () => {
  const rows = (await recordHistories()).flatMap(({ acceptors, events }, i): Row[] =>
    mutations.flatMap(({ name, mutate, because }): Row[] => {
      const trace = { acceptors, events: mutate(events) };
      const breaks = plainlyBroken(trace);
      return breaks !== null
        ? [verdictRow({ name: `recorded history ${i + 1}, edited so that ${name}`, trace, breaks, because })]
        : [];
    }),
  );
  await table({ rule: paxosRules.proof, rows });
});
