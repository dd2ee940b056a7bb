// Runs in which some servers lack an acknowledged write. A design may serve reads anywhere, so most runs ask followers
// too.

import { canonicalText, connect, hold, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { readOp, writeOp } from './calls.ts';
import { clientOf, withClientPerServer } from './client-scenarios.ts';
import { Driver, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, clientsWith, CONTACT_MS, fastCluster, Gate, scripted } from './scenarios.ts';

/** Long enough for a follower to ask its leader, and for the leader to ask a majority. */
const READ_MS = 3 * ANSWER_MS;

const WRITER = 'C1';
const OLD_VALUE = 'apple';
/** No design uses this word, so a script can tell which messages carry the value. */
const NEW_VALUE = 'banana';

/** Each server has a reader, and the last client is a spare one. A client makes one attempt, at the given server. */
function readScenario(
  name: string,
  tag: string,
  servers: number,
  script: (d: Driver, leader: NodeId) => Steps,
): Scenario {
  const options = { ...fastCluster, ...clientsWith(servers + 2, { attemptsMax: 1 }), servers, tags: [tag] };
  return scripted(name, options, function* (d) {
    yield* requireWriteAt(d, yield* d.requireStableLeader(), OLD_VALUE);
    yield* d.requireCaughtUp();
    yield* script(d, yield* d.requireLeader());
  });
}

const readerAt = (d: Driver, server: NodeId): NodeId => `C${d.servers.indexOf(server) + 2}`;
const spareReader = (d: Driver): NodeId => `C${d.servers.length + 2}`;

function requireWriteAt(d: Driver, firstServer: NodeId, value: string): Steps {
  return d.requireResult(WRITER, { ...writeOp(value), firstServer });
}

function* readAt(d: Driver, servers: readonly NodeId[]): Steps {
  for (const firstServer of servers) yield* d.begin(readerAt(d, firstServer), { ...readOp(), firstServer });
}

function* waitForReaders(d: Driver): Steps {
  yield* d.waitFor(() => d.servers.every((server) => d.run.isFree(readerAt(d, server))), CONTACT_MS);
}

/** Keeps the new value from the server, while its other messages pass. */
function withholdNewValue(gate: Gate, server: NodeId): Steps {
  return gate.admit((_from, to, { message }) => to !== server || !canonicalText(message).includes(NEW_VALUE));
}

export const readsAfterElection = readScenario(
  'clients read from a new leader and from its follower, and neither knows the last commit',
  'read-at-new-leader',
  3,
  function* (d, old) {
    const [next, behind] = d.except(old) as [NodeId, NodeId];
    const gate = new Gate();
    yield connect([old, next]);
    yield* d.begin(WRITER, { ...writeOp(NEW_VALUE), firstServer: old });
    d.assume('the old leader applied the write', yield* d.waitForApply(old, CONTACT_MS));
    yield connect([next, behind]);
    yield* withholdNewValue(gate, behind);
    const leader = yield* d.requireLeader([next, behind]);
    d.assume('the new leader had not applied the write', d.status(leader).lastApplied < d.status(old).lastApplied);
    const winMs = d.run.now();
    yield* readAt(d, [leader]);
    d.assume('the follower heard from it', yield* d.waitFor(() => d.hasHeard(behind, leader, winMs + 1), CONTACT_MS));
    yield* readAt(d, d.except(leader));
    yield wait(READ_MS);
    yield* gate.admit(() => true);
    yield* gate.deliver(yield* gate.take(leader, [behind]));
    yield* waitForReaders(d);
  },
);

export const readsAtLaggingFollower = readScenario(
  'clients read from every server, while one follower has not yet got the last write',
  'stale-read',
  3,
  function* (d, leader) {
    const [behind] = d.except(leader) as [NodeId];
    yield* withholdNewValue(new Gate(), behind);
    yield* requireWriteAt(d, leader, NEW_VALUE);
    d.assume('the follower lacked the write', d.status(behind).lastApplied < d.status(leader).lastApplied);
    yield* readAt(d, d.servers);
    yield wait(READ_MS);
  },
);

/** What the leader said before the write must not serve a read that began after it. */
export const readsAroundWrite = readScenario(
  "a follower gets one read before a write and one after it, and then the leader's delayed messages",
  'stale-read',
  3,
  function* (d, leader) {
    const [follower] = d.except(leader) as [NodeId];
    const gate = new Gate();
    // The follower's election timer must last until the messages arrive.
    yield* d.waitForEvent(
      (event) => (event.kind === 'step' && d.hasHeard(follower, leader, event.at)) || undefined,
      CONTACT_MS,
    );
    yield* gate.admit((from, to) => from !== leader || to !== follower);
    yield* d.begin(spareReader(d), { ...readOp(), firstServer: follower });
    yield wait(2 * ANSWER_MS);
    const delayed = yield* gate.take(leader, [follower]);
    yield* requireWriteAt(d, leader, NEW_VALUE);
    yield* readAt(d, [follower]);
    yield wait(ANSWER_MS);
    yield* gate.deliver(delayed);
  },
);

export function readsInMinority(fault: 'cut off' | 'paused'): Scenario {
  const name = `a leader and one of its four followers are ${fault}, and clients read from both after a later write`;
  return readScenario(name, 'stale-read', 5, function* (d, old) {
    const [partner, ...majority] = d.except(old) as [NodeId, ...NodeId[]];
    const minority = [old, partner];
    yield note(`the last replies to ${old} arrive only after the reads`);
    yield* hold(majority, [old]);
    d.assume('a follower replied', yield* d.waitForSender((server) => majority.includes(server), CONTACT_MS));
    yield wait(ANSWER_MS);
    yield connect(minority, majority);
    if (fault === 'paused') yield* d.inject('pause', minority);
    yield* requireWriteAt(d, yield* d.requireLeader(majority), NEW_VALUE);
    yield* d.keepDuplicates([partner], [old]);
    yield* readAt(d, d.servers);
    yield wait(fastCluster.network.delayMsMax);
    yield* d.inject('resume', minority);
    yield wait(READ_MS);
    d.assume('the follower got its read', d.hasHeard(partner, readerAt(d, partner)));
    yield* d.allowOnly([old, partner], ...d.except(old).map((server) => [server, old] as const));
    yield* d.deliverHeld('oldest-first');
    yield wait(READ_MS);
  });
}

/** Only the former leader is asked here. S1's clock is slow, and its followers' last replies arrive after the read. */
export function readAtReplacedLeader(fault: 'cut off' | 'paused'): Scenario {
  const options = { ...withClientPerServer(), tags: ['stale-read'], clockRates: { S1: 0.8, S2: 1.2, S3: 1.2 } };
  return scripted(`a client reads from a leader that was ${fault} and replaced`, options, function* (d) {
    yield* d.requireStableLeader();
    yield* d.promote('S1', d.servers, 2);
    yield* d.requireResult('C1', writeOp(1));
    const old = yield* d.requireLeader();
    const others = d.except(old);
    yield note(`the last replies to ${old} arrive only after the read`);
    yield* hold(others, [old]);
    d.assume('a follower replied', yield* d.waitForSender((server) => server !== old, 200));
    yield connect(others);
    if (fault === 'paused') yield* d.inject('pause', [old]);
    yield* d.requireResult(clientOf(yield* d.requireLeader(others)), writeOp(2));
    yield* d.begin(clientOf(old), readOp());
    yield wait(10);
    yield* d.inject('resume', [old]);
    yield* d.allowOnly(...others.map((server) => [server, old] as const));
    yield* d.deliverHeld('oldest-first');
    yield connect(others);
    yield* d.waitFor(() => d.run.isFree(clientOf(old)), 500);
    d.assume('the old leader got the read', d.hasHeard(old, clientOf(old)));
  });
}
