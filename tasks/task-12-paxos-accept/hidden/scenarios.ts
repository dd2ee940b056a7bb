import { crashesAfterWrites, learns, onlyHears, propose, simulateAll, traces } from '#harness/suite';
import { ask, crash, hold, note, release, wait } from '#harness/suite';
import type { Scenario, ScriptStep, Simulated } from '#harness/suite';
import type { Accept, Ballot, NodeId, Plain } from '#tasks/task-12-paxos-accept';
import { ballot, threeAcceptors, votedFor } from './calls.ts';

/**
 * The invariants that phase 2 can break:
 * - PAXOS-DUR: an acceptor persists a promise or a vote before it replies.
 * - PROMISE-MONO: an acceptor keeps its promises.
 * - ONE-VALUE: only one value is proposed under each ballot.
 * - P2C: a proposal needs promises from a majority, and a value that those promises allow.
 * - AGREE: only one value is chosen, and only a chosen value is learned.
 */
export const checkers = [
  'PAXOS-DUR',
  'PROMISE-MONO',
  'ONE-VALUE',
  'P2C',
  'AGREE',
] as const satisfies Simulated['checkers'];

/** Three acceptors, and three proposers whose retry timers fire by themselves. */
export const automaticRetries = { servers: 3, clients: 3 } as const;
/** Likewise, but only the script fires a retry timer. */
export const manualRetries = { ...automaticRetries, manualTimers: ['retry'] } as const;

/** Cuts the proposer's outgoing links to all acceptors but one. Incoming links are open. */
export const sendOnlyTo = (from: NodeId, recipient: NodeId): ScriptStep => ({
  do: 'cut',
  links: threeAcceptors.filter((to) => to !== recipient).map((to) => [from, to] as const),
});

/** Delivers an accept request that the proposer `from` sent before the run began. */
export function injectAccept(from: NodeId, to: NodeId, n: Ballot, v: Plain): ScriptStep {
  const message: Accept = { type: 'accept', n, v };
  return { do: 'inject', from, to, message };
}

/** The proposer gets promises from both `promisers`, but its accept request reaches only `recipient`. */
export function acceptedByOne(
  proposer: NodeId,
  startStep: ScriptStep,
  promisers: readonly [NodeId, NodeId],
  recipient: NodeId,
): readonly ScriptStep[] {
  return [
    note(`${promisers.join(' and ')} promise; then what ${proposer} sends reaches ${recipient} alone`),
    ...hold(promisers, [proposer]),
    onlyHears(threeAcceptors, { [proposer]: promisers }),
    startStep,
    wait(30),
    sendOnlyTo(proposer, recipient),
    release,
    wait(30),
  ];
}

/** Delivers a request in C1's name, and waits 30 ms. */
export const deliverToS1 = (
  message: Accept | { readonly type: 'prepare'; readonly n: Ballot },
): readonly ScriptStep[] => [{ do: 'inject', from: 'C1', to: 'S1', message }, wait(30)];

/** Builds a run in which S1's replies are lost, so that it needs only `onAccept`. */
export const loneAcceptorScenario = (name: string, script: readonly ScriptStep[]): Scenario => ({
  name,
  servers: 3,
  clients: 1,
  script: [{ do: 'cut', links: [['S1', 'C1']] }, ...script, wait(1000)],
});

interface ThirdBallot {
  readonly oldVoters: readonly NodeId[];
  readonly reachable: readonly NodeId[];
  readonly delayed: NodeId;
}

/**
 * The acceptors in `oldVoters` accepted "a" in ballot 1, and the others chose "b" in ballot 2. C3 gets promises
 * from `reachable`. The promise from `delayed` arrives last.
 */
export function thirdBallot({ oldVoters, reachable, delayed }: ThirdBallot): Scenario {
  const [lower, higher] = [ballot(1, 'C1'), ballot(2, 'C2')];
  const acceptorState = (id: NodeId): Record<string, unknown> =>
    oldVoters.includes(id) ? votedFor(lower, 'a') : votedFor(higher, 'b');
  return {
    ...manualRetries,
    name:
      `${oldVoters.join(' and ')} accepted "a" under ballot 1, and the others accepted "b" under ballot 2; C3 reaches ` +
      `${reachable.join(', ')}, and the promise from ${delayed} arrives last`,
    start: {
      ...Object.fromEntries(threeAcceptors.map((id) => [id, acceptorState(id)])),
      C3: { lastBallot: ballot(2, 'C2') },
    },
    script: [
      onlyHears(threeAcceptors, { C3: reachable }),
      ...hold([delayed], ['C3']),
      ask('C3', propose('c')),
      wait(30),
      release,
      learns('C3', 'b'),
    ],
  };
}

/**
 * S2 replaces its vote for "a", which was never chosen. A write that pairs the new ballot with the old value would make
 * the next proposer choose "a".
 */
const replacedVote: Scenario = {
  ...automaticRetries,
  name: 'S1 and S3 have accepted "b", and S2 an older "a"; C3 proposes to S2 and S3',
  start: {
    S1: votedFor(ballot(2, 'C2'), 'b'),
    S2: votedFor(ballot(1, 'C1'), 'a'),
    S3: votedFor(ballot(2, 'C2'), 'b'),
    C1: { lastBallot: ballot(3, 'C3') },
    C3: { lastBallot: ballot(2, 'C2') },
  },
  script: [onlyHears(threeAcceptors, { C3: ['S2', 'S3'] }), ask('C3', propose('c')), learns('C3', 'b')],
};

/** Crashes S2 after each of its writes in `replacedVote`, in turn. Then C1 must learn "b" from S1 and S2. */
export async function crashAfterEachWrite(): Promise<void> {
  const runs = await traces({ scenario: replacedVote, checkers, seeds: 1 });
  const recovery = (): readonly ScriptStep[] => [
    crash('C3'),
    onlyHears(threeAcceptors, { C1: ['S1', 'S2'] }),
    ask('C1', propose('d')),
    learns('C1', 'b'),
  ];
  await simulateAll({
    scenarios: crashesAfterWrites(replacedVote, runs, { node: 'S2', recovery }),
    checkers,
    seeds: 1,
  });
}
