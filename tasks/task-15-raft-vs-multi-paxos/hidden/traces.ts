import { drawCluster, drawList, type Random } from '#harness/suite';
import type { Carried, LabEvent, Plain, RunTrace, Sent, Stack } from '#tasks/task-15-raft-vs-multi-paxos';
import { command, noop, sentReply, sentRequest, type Fields } from './rows.ts';

/** Builds the term or ballot of a server's attempt to lead. */
type StampFormat = (round: number, id: string) => Plain;

const ballotFormats: readonly StampFormat[] = [
  (round, id) => ({ round, id }),
  (round, id) => [round, id],
  (round, id) => 100 * (round - 1) + Number(id.slice(1)) - 1,
];

/** The sender's term or ballot, and some consecutive entries of its log from position `first`. */
interface Content {
  readonly from: string;
  readonly stamp: Plain;
  readonly higher: Plain;
  readonly first: number;
  readonly entries: readonly Carried[];
}

/** A request, and its possible replies. */
type Exchange = readonly [request: Fields, ...replies: Fields[]];

function raftExchanges({ from, stamp: term, higher, first, entries }: Content): readonly Exchange[] {
  const vote = { type: 'RequestVote', term, candidateId: from, lastLogIndex: first, lastLogTerm: 1 };
  const append = {
    type: 'AppendEntries',
    term,
    leaderId: from,
    prevLogIndex: first - 1,
    prevLogTerm: Math.min(1, first - 1),
    leaderCommit: first - 1,
  };
  const appended = [
    { term, success: true },
    { term: higher, success: false },
  ];
  return [
    [{ ...append, entries: entries.map(({ stamp, command }) => ({ term: stamp, command })) }, ...appended],
    [{ ...append, entries: [] }, ...appended],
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

function paxosExchanges({ stamp: n, higher, first, entries }: Content): readonly Exchange[] {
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
    const old = Math.max(1, round - random.between(0, 1));
    // In Raft an entry keeps its term. In Multi-Paxos, a slot's value may return under other ballots.
    if (stack === 'raft') return { at, stamp: round, command: command(1000 * round + at) };
    return { at, stamp: format(old, 'S1'), command: random.chance(0.3) ? noop : command(at) };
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

/** Draws a trace with the lab's phases. Many events share a millisecond, and clients are answered late or never. */
export function drawTrace(random: Random): RunTrace {
  const stack = random.pick<Stack>(['raft', 'multi-paxos']);
  const { servers, self: oldLeader, peers } = drawCluster(random, 3, 9);
  const tuning = { batch: random.pick([1, 3, 16]), patience: 1, delayMs: random.between(2, 30), writeMs: 2 };
  const drawExchange = drawTraffic(random, stack);
  const events: LabEvent[] = [];
  const waiting = new Map<number, string>();
  let [at, entries, node, running] = [0, 0, oldLeader, servers];
  const add = (event: LabEvent): void => {
    at += random.pick([0, 0, 1, 17, 400]);
    events.push({ ...event, at });
  };
  const ask = (): number => {
    waiting.set(++entries, node);
    add({ kind: 'asked', at, node, entry: entries, commands: tuning.batch });
    return entries;
  };
  const answer = (entry: number, ok: boolean): void => {
    const asked = waiting.get(entry) ?? '';
    if (running.includes(asked) && waiting.delete(entry)) add({ kind: 'answered', at, node: asked, entry, ok });
  };
  const send = (): void => drawExchange(running).forEach(add);
  const elect = (): void => {
    node = random.pick(running);
    add({ kind: 'elected', at, node });
  };
  const answerAny = (): void => answer(random.between(1, entries), !random.chance(0.3));
  const interleave = (countMax: number, ...actions: readonly (() => unknown)[]): unknown =>
    drawList(random, countMax, () => random.pick([send, send, ...actions])());
  const commit = (): void => {
    const entry = ask();
    interleave(3);
    answer(entry, true);
  };

  interleave(2);
  elect();
  interleave(20, ask, ask, commit, () => entries > 0 && answerAny());
  if (node !== oldLeader) add({ kind: 'elected', at, node: oldLeader });
  node = oldLeader;
  commit();
  interleave(2);
  const workload = { entries, everyMs: 50 };
  add({ kind: 'deafened', at, node });
  const faults = { loss: 0.1, uncommitted: drawList(random, 3, ask).length };
  interleave(5, () => answer(random.between(1, workload.entries), true));
  add({ kind: 'crashed', at, node });
  running = peers;
  interleave(5);
  elect();
  interleave(12, ask, answerAny, elect);
  commit();
  interleave(4, answerAny);
  return {
    spec: { stack, n: servers.length, workload, faults, tuning, seed: 1 },
    servers,
    roundTripMs: 2 * tuning.delayMs,
    durableFields: stack === 'raft' ? ['currentTerm', 'votedFor', 'log'] : ['promised', 'accepted'],
    events,
  };
}
