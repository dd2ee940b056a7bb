// The scorecard's runs. The lesson's section "The scorecard" states their conditions and what each row means.

import { ask, connect, heal, note, raftRules, simulate, wait } from '#harness/suite';
import type { KvReply, KvRequest, NodeId, Status } from '#tasks/electives/whole-raft';
import { Driver, ELECTION_MS, PROGRESS_MS, type Steps, type TraceEvent } from './driver-scenarios.ts';
import { scripted } from './scenarios.ts';

type Trace = readonly TraceEvent[];
type Measures = NonNullable<Parameters<typeof simulate>[0]['measures']>;

/** Constant delays keep messages in order, as a connection does. Pipelining needs that. */
const conditions = { network: { delayMsMin: 10, delayMsMax: 10 }, disk: { writeMsMin: 1, writeMsMax: 1 } };

const CLIENT_COUNT = 25;
const WRITE_COUNT = 150;
const WRITE_EVERY_MS = 1;
/** Elections are random, so their figures need many samples. */
const FAILOVER_COUNT = 60;
const RETURN_COUNT = 30;

/** These notes enclose a measured period of the trace. */
const [PERIOD_BEGINS, PERIOD_ENDS] = ['a measurement begins', 'the measurement ends'];

// Scripts. A requirement that fails here costs no points, and only leaves a dash.

function* submit(server: NodeId, clientId: string, seq: number): Steps {
  yield ask(server, { type: 'write', key: 'x', value: seq, clientId, seq });
}

/** Returns the request, if the event is a server's reply that a write has succeeded. */
function acknowledgedIn(event: TraceEvent): KvRequest | undefined {
  if (event.kind !== 'leave' || event.departure.kind !== 'answer') return undefined;
  const { request, reply } = event.departure;
  return (reply as KvReply | null)?.type === 'write_ok' ? (request as KvRequest) : undefined;
}

/** Requires a write, which it hands to each new leader at the moment when it wins. */
function* requireWrite(d: Driver, seq: number, group = d.servers): Steps {
  const endMs = d.run.now() + PROGRESS_MS;
  while (d.run.now() < endMs) {
    const leader = yield* d.requireLeader(group);
    yield* submit(leader, 'W', seq);
    const isWritten = yield* d.waitForEvent((event) => {
      if (acknowledgedIn(event)?.seq === seq) return true;
      return d.leaderOf(group) === leader ? undefined : false;
    }, ELECTION_MS);
    if (isWritten) return;
  }
  yield* giveUp(d);
}

function giveUp(d: Driver): Steps<never> {
  return d.fail(raftRules.progress, d.servers, 'the measurement did not finish', `progress within ${PROGRESS_MS} ms`);
}

/** Nothing here is random, so the figures don't depend on the seed. */
function* steadyLoad(d: Driver): Steps {
  yield* requireWrite(d, 1);
  const leader = yield* d.requireStableLeader();
  const { events } = d.run;
  const endMs = d.run.now() + PROGRESS_MS;
  const idleClients = Array.from({ length: CLIENT_COUNT }, (_, i) => `W${i + 1}`);
  yield note(PERIOD_BEGINS);
  for (let sent = 0; sent < WRITE_COUNT || idleClients.length < CLIENT_COUNT;) {
    if (d.run.now() > endMs) yield* giveUp(d);
    const firstNew = events.length;
    const client = sent < WRITE_COUNT ? idleClients.shift() : undefined;
    if (client !== undefined) yield* submit(leader, client, ++sent);
    yield wait(WRITE_EVERY_MS);
    idleClients.push(...events.slice(firstNew).flatMap((event) => acknowledgedIn(event)?.clientId ?? []));
  }
  yield note(PERIOD_ENDS);
}

function* failovers(d: Driver): Steps {
  for (let round = 1; round <= FAILOVER_COUNT; round++) {
    // The random wait lets the crash fall anywhere between two heartbeats.
    const leader = yield* d.requireStableLeader(d.servers, 50 + d.run.random.between(0, 100));
    yield* d.inject('crash', [leader]);
    yield note(PERIOD_BEGINS);
    yield* requireWrite(d, round, d.except(leader));
    yield note(PERIOD_ENDS);
    yield* d.inject('restart', [leader]);
    yield* d.requireCaughtUp();
  }
}

function* returningFollowers(d: Driver): Steps {
  for (let round = 1; round <= RETURN_COUNT; round++) {
    const [follower] = d.except(yield* d.requireStableLeader()) as [NodeId];
    const others = d.except(follower);
    yield connect(others);
    yield* requireWrite(d, round, others);
    // A server that hears nothing sends only when its election timer fires, however long its timeout is.
    yield* d.waitForSender((server) => server === follower, ELECTION_MS);
    yield wait(d.run.random.between(20, 320));
    yield heal;
    yield note(PERIOD_BEGINS);
    yield* d.requireCaughtUp();
    yield note(PERIOD_ENDS);
  }
}

// Figures.

/** Each period includes its two notes. */
function periodsOf(events: Trace): Trace[] {
  const indexesOf = (text: string): number[] =>
    events.flatMap((event, i) => (event.kind === 'note' && event.text === text ? [i] : []));
  const starts = indexesOf(PERIOD_BEGINS);
  return indexesOf(PERIOD_ENDS).map((end, i) => events.slice(starts[i], end + 1));
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const median = (values: readonly number[]): number | undefined => values.toSorted((a, b) => a - b)[values.length >> 1];
const durationOf = (period: Trace): number => (period.at(-1)?.at ?? 0) - (period[0]?.at ?? 0);

const perOperation =
  (isCounted: (event: TraceEvent) => boolean) =>
  (events: Trace): number =>
    periodsOf(events).flat().filter(isCounted).length / WRITE_COUNT;

/** The sum of all latencies is the sum of the replies' times minus the sum of the requests' times. */
function meanLatency(events: Trace): number {
  const period = periodsOf(events).flat();
  const requests = period.filter((event) => event.kind === 'step' && event.event.kind === 'client');
  const replies = period.filter(acknowledgedIn);
  return (sumOf(replies.map(({ at }) => at)) - sumOf(requests.map(({ at }) => at))) / WRITE_COUNT;
}

/** A period begins with a leader. */
function timeWithoutLeader(period: Trace): number {
  const leaders = new Set<NodeId>();
  let totalMs = 0;
  let lostAtMs: number | undefined;
  for (const event of period) {
    if (event.kind !== 'step') continue;
    const [wasLeader, isLeader] = [event.before, event.after].map((state) => (state['$status'] as Status).isLeader);
    if (isLeader) leaders.add(event.node);
    else leaders.delete(event.node);
    if (wasLeader && leaders.size === 0) lostAtMs = event.at;
    if (isLeader && lostAtMs !== undefined) [totalMs, lostAtMs] = [totalMs + event.at - lostAtMs, undefined];
  }
  return totalMs;
}

function measure(name: string, script: (d: Driver) => Steps, measures: Measures): Promise<void> {
  return simulate({ scenario: scripted(name, conditions, script), checkers: [], seeds: 1, measures });
}

export async function measureScorecard(): Promise<void> {
  await measure('many clients write', steadyLoad, [
    { label: 'Messages per operation', of: perOperation((event) => event.kind === 'leave' && 'to' in event.departure) },
    { label: 'Disk writes per operation', of: perOperation(({ kind }) => kind === 'written') },
    { label: 'Commit latency', unit: 'ms', of: meanLatency },
  ]);
  await measure('leaders crash', failovers, [
    { label: 'Failover time', unit: 'ms', of: (events) => median(periodsOf(events).map(durationOf)) },
  ]);
  await measure('followers are cut off and return', returningFollowers, [
    {
      label: 'Interruption when a follower returns',
      unit: 'ms',
      of: (events) => median(periodsOf(events).map(timeWithoutLeader)),
    },
  ]);
}
