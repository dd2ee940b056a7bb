// The sizes at which a takeover must finish without help. The leader S1 restarts with nothing executed, and S2 takes
// over. No message is lost, no other election begins, and no client sends a request twice to S2.

import { LARGE_COUNTS, multiPaxosRules, multiPaxosSpace, replicasOf } from '#harness/suite';
import { requireProgress, roundOf, swap, write, wrong } from '#harness/suite';
import { ask, crash, restart, say } from '#harness/suite';
import type { Scenario, Size, SizeTable } from '#harness/suite';
import type { Ballot, Command, NodeId, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';
import { elect } from './scenarios.ts';

const axes = {
  // The lesson excludes a single server.
  servers: [2, 3, 4, 5, 6, 7],
  // How far S1 lags after its restart, and how many other requests precede a retry.
  executedSlots: [0, ...LARGE_COUNTS],
  // Each open slot needs its own messages, so 1,100 can't be built.
  openSlots: [1, 10, 130],
  // S2's votes in the open slots, compared with those of the other servers.
  votes: ['matching', 'short', 'longer', 'conflicting'],
  traffic: ['no request', 'a retry', 'a burst'],
} as const;

type TakeoverSize = Size<typeof axes>;
type Reactions = NonNullable<Scenario['reactions']>;
type Votes = ReplicaState['accepted'];

const BURST = 12;
const STALL_MS = 3000;
const [earlierBallot, lastBallot] = [roundOf(1, 'S2'), roundOf(2, 'S1')];

/** Each slot has its own client. A swap succeeds only right after the previous slot, so a second execution shows. */
const chainedCommandIn = (slot: Slot): Command => (slot === 1 ? write(1, 'c1') : swap(slot - 1, slot, `c${slot}`));
const lostCommandIn = (slot: Slot): Command => write('lost', `d${slot}`);

const slotsFrom = (first: Slot, count: number): readonly Slot[] => Array.from({ length: count }, (_, i) => first + i);

const votesIn = (slots: readonly Slot[], n: Ballot, commandOf: (slot: Slot) => Command): Votes =>
  Object.fromEntries(slots.map((slot) => [slot, { n, v: commandOf(slot) }]));

function startOf({ servers, executedSlots, openSlots, votes }: TakeoverSize): NonNullable<Scenario['start']> {
  const [executed, open] = [slotsFrom(1, executedSlots), slotsFrom(executedSlots + 1, openSlots)];
  const [oldVotes, openVotes] = [
    votesIn(executed, lastBallot, chainedCommandIn),
    votesIn(open, lastBallot, chainedCommandIn),
  ];
  const votesOfS2 = {
    matching: openVotes,
    short: {},
    longer: { ...openVotes, ...votesIn([executedSlots + openSlots + 2], earlierBallot, lostCommandIn) },
    conflicting: votesIn(open, earlierBallot, lostCommandIn),
  }[votes];
  const acceptor = { promised: lastBallot, accepted: { ...oldVotes, ...openVotes } };
  return {
    ...Object.fromEntries(replicasOf(servers).map((id) => [id, acceptor])),
    S1: { ...acceptor, chosen: Object.fromEntries(executed.map((slot) => [slot, chainedCommandIn(slot)])) },
    S2: { ...acceptor, accepted: { ...oldVotes, ...votesOfS2 } },
  };
}

function requestsOf({ traffic, executedSlots, openSlots }: TakeoverSize): readonly Command[] {
  if (traffic === 'a retry') return [chainedCommandIn(Math.min(2, executedSlots + openSlots))];
  return traffic === 'a burst' ? slotsFrom(1, BURST).map((client) => write(client, `new${client}`)) : [];
}

function requireExecuted(run: Parameters<Reactions>[0], nodes: readonly NodeId[], slots: number) {
  const lastAppliedOf = (node: NodeId): number => Number(run.state(node)?.['lastApplied']);
  const lagOf = (node: NodeId): number => Math.max(0, slots - lastAppliedOf(node));
  return requireProgress(run, {
    rule: multiPaxosRules.progress,
    countMissing: () => nodes.reduce((sum, node) => sum + lagOf(node), 0),
    stallMs: STALL_MS,
    describeStall() {
      // The others learn from S2.
      const node = ['S2', ...nodes].find((one) => lagOf(one) > 0) ?? 'S2';
      return {
        summary: `${node} never executes slot ${lastAppliedOf(node) + 1}`,
        expected: `${node} executes ${slots} slots, without any further request`,
        nodes: [node],
        wrong: wrong.missing('apply', { index: lastAppliedOf(node) + 1 }),
      };
    },
  });
}

/** S2 may execute other slots first, so each of those counts as progress. */
function requireReplies(run: Parameters<Reactions>[0], slotsMax: number) {
  return requireProgress(run, {
    rule: multiPaxosRules.progress,
    countMissing: () => (run.isFree('S2') ? 0 : 1 + Math.max(0, slotsMax - Number(run.state('S2')?.['lastApplied']))),
    stallMs: STALL_MS,
    describeStall: () => ({
      summary: 'the leader S2 leaves a request unanswered, although no message is lost',
      expected: 'a result for each request, without a retry',
      nodes: ['S2'],
      wrong: wrong.missing('reply'),
    }),
  });
}

const takeOver = (size: TakeoverSize): Reactions =>
  function* (run) {
    const { executedSlots, openSlots, traffic } = size;
    const [chosenSlots, requests] = [executedSlots + openSlots, requestsOf(size)];
    // S2's node fetches all of these slots with one message.
    const heartbeat = { type: 'heartbeat', n: lastBallot, knownUpTo: executedSlots };
    yield* say('S1', ['S2'], heartbeat);
    if (!(yield* requireExecuted(run, ['S2'], executedSlots))) return;
    yield* [crash('S1'), restart('S1'), ...elect('S2'), ...requests.map((command) => ask('S2', { command }))];
    // A retry may get its result without a slot.
    if (!(yield* requireExecuted(run, run.servers, chosenSlots + (traffic === 'a burst' ? BURST : 0)))) return;
    yield* requireReplies(run, chosenSlots + 2 + requests.length);
  };

const voteTexts = {
  matching: 'has the same votes as the others',
  short: 'has no votes there',
  longer: 'also has an old vote in a later slot',
  conflicting: 'has older votes for other values',
};

export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers: multiPaxosSpace.base.checkers ?? [],
  isPossible: ({ servers, votes, executedSlots, openSlots, traffic }) =>
    // Of two servers, S1 would have seen S2's older votes.
    (servers > 2 || votes === 'matching' || votes === 'short') &&
    // The cost of a run grows with the product of its sizes, so the largest values meet only small ones.
    (openSlots < 130 || (servers === 2 && executedSlots <= 10)) &&
    (executedSlots < 1100 || (servers === 2 && openSlots === 1 && votes === 'short' && traffic === 'a retry')),
  scenarioAt: (size) => ({
    name:
      `${size.servers} servers; S1 restarts with ${size.executedSlots} slots executed and ${size.openSlots} open; ` +
      `S2 ${voteTexts[size.votes]}, takes over, and gets ${size.traffic}`,
    servers: size.servers,
    start: startOf(size),
    disk: { writeMsMin: 0, writeMsMax: 0 },
    manualTimers: ['election'],
    reactions: takeOver(size),
  }),
};
