// Random messages and traces for `fuzz.ts`. Unlike the hand-written traces, these need not be possible runs.

import { drawCluster, drawList, noop, type Random } from '#harness/suite';
import type { Carried, LabEvent, Plain, RunTrace, Sent, Stack } from '#tasks/task-15-raft-vs-multi-paxos';
import { command, durableFieldsOf, sentReply, sentRequest, type Fields } from './calls.ts';

/** Builds the term or ballot that server `id` uses in election round `round`. */
type StampFormat = (round: number, id: string) => Plain;

const ballotFormats: readonly StampFormat[] = [
  (round, id) => ({ round, id }),
  (round, id) => [round, id],
  (round, id) => 100 * (round - 1) + Number(id.slice(1)) - 1,
];

/** The sender's term or ballot, and some consecutive entries of its log from position `first`. */
interface MessageContent {
  readonly from: string;
  readonly stamp: Plain;
  /** The higher term or ballot that a rejection carries. */
  readonly higher: Plain;
  readonly first: number;
  readonly entries: readonly Carried[];
}

/** A request, and its possible replies. */
type Exchange = readonly [request: Fields, ...replies: Fields[]];

function raftExchanges({ from, stamp: term, higher, first, entries }: MessageContent): readonly Exchange[] {
  const vote = { type: 'RequestVote', term, candidateId: from, lastLogIndex: first, lastLogTerm: 1 };
  const append = {
    type: 'AppendEntries',
    term,
    leaderId: from,
    prevLogIndex: first - 1,
    prevLogTerm: Math.min(1, first - 1),
    leaderCommit: first - 1,
  };
  const appendReplies = [
    { term, success: true },
    { term: higher, success: false },
  ];
  return [
    [{ ...append, entries: entries.map(({ stamp, command }) => ({ term: stamp, command })) }, ...appendReplies],
    [{ ...append, entries: [] }, ...appendReplies],
    ...[vote, { ...vote, preVote: false }, { ...vote, preVote: true }].map((request): Exchange => [
      request,
      { term, voteGranted: true },
      { term: higher, voteGranted: false },
    ]),
    [
      { type: 'InstallSnapshot', term, leaderId: from, lastIncludedIndex: first, lastIncludedTerm: 1, data: {} },
      { term },
    ],
  ];
}

function paxosExchanges({ stamp: n, higher, first, entries }: MessageContent): readonly Exchange[] {
  const nack = { type: 'nack', n, promised: higher };
  const prepare = { type: 'prepare', n, fromSlot: first };
  const promise = {
    type: 'promise',
    n,
    accepted: entries.map(({ at, stamp, command }) => ({ slot: at, n: stamp, v: command })),
  };
  return [
    ...entries
      .slice(0, 2)
      .flatMap(({ at: slot, command: v }): Exchange[] => [
        [{ type: 'accept', n, slot, v }, { type: 'accepted', n, slot }, nack],
        [{ type: 'decide', n, slot, v }],
      ]),
    [prepare, promise, nack],
    [{ ...prepare, toSlot: first + 19 }, promise, nack],
    [{ type: 'decide', n, chosenUpTo: first - 1 }],
    [{ type: 'heartbeat', n, knownUpTo: first - 1 }, nack],
    [
      { type: 'catchUp', n, fromSlot: first },
      { type: 'known', n, values: entries.map(({ at, command }) => ({ slot: at, v: command })) },
    ],
  ];
}

/** Returns a function that draws a request between two of the given servers, and perhaps its reply. */
export function drawTraffic(random: Random, stack: Stack): (senders: readonly string[]) => readonly Sent[] {
  const format: StampFormat = stack === 'raft' ? (round) => round : random.pick(ballotFormats);
  const offset = random.pick([0, 0, 7, 97]);
  let round = random.pick([1, 1, 8]);
  const drawEntry = (at: number): Carried => {
    const acceptedRound = Math.max(1, round - random.between(0, 1));
    // In Raft, an entry keeps its term. In Multi-Paxos, a slot's value may be proposed again under another ballot.
    if (stack === 'raft') return { at, stamp: round, command: command(1000 * round + at) };
    return { at, stamp: format(acceptedRound, 'S1'), command: random.chance(0.3) ? noop : command(at) };
  };
  return (servers) => {
    if (random.chance(0.15)) round++;
    const from = random.pick(servers);
    const to = random.pick(servers.filter((id) => id !== from));
    const first = offset + random.between(1, 3);
    const entries = drawList(random, random.pick([2, 2, 12]), (i) => drawEntry(first + i));
    const stamp = format(round + random.between(0, 1), from);
    const content = { from, first, entries, stamp, higher: format(round + 2, to) };
    const [message, ...replies] = random.pick((stack === 'raft' ? raftExchanges : paxosExchanges)(content));
    const request = sentRequest(from, to, message, JSON.stringify(message).length);
    const reply = random.pick([undefined, ...replies]);
    return reply ? [request, sentReply(request, reply, JSON.stringify(reply).length)] : [request];
  };
}

/**
 * Draws a trace with the same phases as a lab run. Many events share a millisecond, and some client requests get a late
 * reply or none.
 */
export function drawTrace(random: Random): RunTrace {
  const stack = random.pick<Stack>(['raft', 'multi-paxos']);
  const { servers, self: oldLeader, peers } = drawCluster(random, 3, 9);
  const tuning = { batch: random.pick([1, 3, 16]), patience: 1, delayMs: random.between(2, 30), writeMs: 2 };
  const drawExchange = drawTraffic(random, stack);
  const events: LabEvent[] = [];
  const pending = new Map<number, string>();
  let [at, entryCount, leader, liveServers] = [0, 0, oldLeader, servers];
  const addEvent = (event: LabEvent): void => {
    at += random.pick([0, 0, 1, 17, 400]);
    events.push({ ...event, at });
  };
  const addRequest = (): number => {
    pending.set(++entryCount, leader);
    addEvent({ kind: 'asked', at, node: leader, entry: entryCount, commands: tuning.batch });
    return entryCount;
  };
  const addReply = (entry: number, ok: boolean): void => {
    const requestedNode = pending.get(entry) ?? '';
    if (liveServers.includes(requestedNode) && pending.delete(entry))
      addEvent({ kind: 'answered', at, node: requestedNode, entry, ok });
  };
  const addExchange = (): void => drawExchange(liveServers).forEach(addEvent);
  const addElection = (): void => {
    leader = random.pick(liveServers);
    addEvent({ kind: 'elected', at, node: leader });
  };
  const addRandomReply = (): void => addReply(random.between(1, entryCount), !random.chance(0.3));
  const interleave = (countMax: number, ...actions: readonly (() => unknown)[]): unknown =>
    drawList(random, countMax, () => random.pick([addExchange, addExchange, ...actions])());
  const addCommittedEntry = (): void => {
    const entry = addRequest();
    interleave(3);
    addReply(entry, true);
  };

  interleave(2);
  addElection();
  interleave(20, addRequest, addRequest, addCommittedEntry, () => entryCount > 0 && addRandomReply());
  if (leader !== oldLeader) addEvent({ kind: 'elected', at, node: oldLeader });
  leader = oldLeader;
  addCommittedEntry();
  interleave(2);
  const workload = { entries: entryCount, everyMs: 50 };
  addEvent({ kind: 'deafened', at, node: leader });
  const faults = { loss: 0.1, uncommitted: drawList(random, 3, addRequest).length };
  interleave(5, () => addReply(random.between(1, workload.entries), true));
  addEvent({ kind: 'crashed', at, node: leader });
  liveServers = peers;
  interleave(5);
  addElection();
  interleave(12, addRequest, addRandomReply, addElection);
  addCommittedEntry();
  interleave(4, addRandomReply);
  return {
    spec: { stack, n: servers.length, workload, faults, tuning, seed: 1 },
    servers,
    roundTripMs: 2 * tuning.delayMs,
    durableFields: durableFieldsOf(stack),
    events,
  };
}
