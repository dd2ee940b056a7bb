// Runs in which a snapshot arrives when it is outdated, or ends in an earlier term than the one in which it is taken.

import { canonicalText, connect, heal, hold, note, release, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { largeValue, readOp, writeOp, WRITES_PER_SNAPSHOT } from './calls.ts';
import { Driver, ELECTION_MS, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, clientsWith, CONTACT_MS, fastCluster, Gate, scripted, withRetries } from './scenarios.ts';
import type { Envelope } from './scenarios.ts';

/** Part of the first value. A later message that has it carries a snapshot. */
const MARKER = 'banana';
/** Long enough to send `WRITES_PER_SNAPSHOT` entries, one per tick. */
const LARGE_BACKLOG_MS = 1000;
/** How many entries a follower's snapshot should have beyond the leader's. */
const GAP = 3;
/** A disk of this size has a snapshot, and hardly any large entries after it. */
const SMALL_DISK_SIZE = 6500;

const isSnapshot = ({ message }: Envelope): boolean => canonicalText(message).includes(MARKER);

/** Returns the leader, once the group has applied the marked value. */
function* commitMarker(d: Driver, group: readonly NodeId[]): Steps<NodeId> {
  const request = () => d.newRequest(writeOp(MARKER + largeValue(0).slice(MARKER.length), 'm'));
  yield* d.requireAcknowledgement(group, 'a write', request);
  yield* d.requireCaughtUp(group);
  return yield* d.requireLeader(group);
}

/** Commits one large entry, and returns whether the leader then took a snapshot. */
function* commitOne(d: Driver, leader: NodeId): Steps<boolean> {
  const size = d.diskSize(leader);
  yield* d.submit(leader, 1, largeValue);
  yield* d.waitForApply(leader, CONTACT_MS);
  // A status may be ahead of the disk.
  yield wait(ANSWER_MS);
  return d.diskSize(leader) <= size;
}

/** Repeats a piece of a script until it reports a snapshot. Returns whether it did. */
function* untilSnapshot(d: Driver, round: () => Steps<boolean>): Steps<boolean> {
  for (let count = 0; count < WRITES_PER_SNAPSHOT; count++) if (yield* round()) return true;
  return d.assume('the leader took a snapshot right after a commit', false);
}

/**
 * Connects and resumes the group, which must commit a write. The checkers notice if that replaces a committed entry.
 */
function* requireCommitIn(d: Driver, group: readonly NodeId[]): Steps {
  yield connect(group);
  yield* d.inject('resume', group);
  yield* d.requireCommit(group, 0);
}

/**
 * Of five servers, the follower stores many entries before they are committed, and hears nothing new afterwards. It
 * will later apply them all at once, and take its snapshot at the last one. The leader commits the last few separately.
 * Returns the last message that the follower got.
 */
function* commitAheadOfFollower(d: Driver, gate: Gate, leader: NodeId, follower: NodeId): Steps<readonly Envelope[]> {
  const others = d.except(leader, follower);
  const index = d.status(leader).lastApplied + WRITES_PER_SNAPSHOT + GAP;
  yield* gate.admit((from) => !others.includes(from));
  yield* d.submit(leader, WRITES_PER_SNAPSHOT, largeValue);
  const hasStored = (): boolean => d.diskSize(follower) > WRITES_PER_SNAPSHOT * largeValue(0).length;
  for (let ms = 0; ms < LARGE_BACKLOG_MS && !hasStored(); ms += ANSWER_MS) yield wait(ANSWER_MS);
  yield wait(ANSWER_MS);
  let oldMessages: readonly Envelope[] = [];
  yield* gate.admit((from, to, envelope) => {
    if (to === follower) oldMessages = [envelope];
    return !others.includes(from) && !others.includes(to);
  });
  yield* d.submit(leader, GAP, largeValue);
  yield wait(2 * ANSWER_MS);
  yield note(`${follower} does not learn that ${leader} commits these entries`);
  yield* gate.admit((_from, to) => to !== follower);
  for (const other of others) yield* gate.deliver(yield* gate.take(other, [leader]), 0);
  // An old message keeps the follower from beginning an election.
  for (let ms = 0; ms < LARGE_BACKLOG_MS && d.status(leader).lastApplied < index; ms += ANSWER_MS)
    yield* gate.deliver(oldMessages);
  yield* gate.deliver(oldMessages);
  d.assume('the leader committed the entries', d.status(leader).lastApplied >= index);
  return oldMessages;
}

/**
 * The leader sends a snapshot because the follower lacks the last `lag` entries. The follower gets them after all, and
 * applies the next one. Its own snapshot is older than the leader's, so only its log shows that it is ahead.
 */
export function snapshotBehindLog(lag: 1 | 2): Scenario {
  const name = `a follower lags by ${lag === 1 ? 'an entry' : 'two entries'}, and a snapshot arrives when it has caught up, and again when it has restarted`;
  return scripted(name, { ...fastCluster, servers: 5, tags: ['late-snapshot'] }, function* (d) {
    const gate = new Gate();
    const [absent, ...group] = d.servers as [NodeId, ...NodeId[]];
    yield* d.inject('pause', [absent]);
    yield connect(group);
    const leader = yield* commitMarker(d, group);
    const [follower, witness, voter] = d.except(absent, leader) as [NodeId, NodeId, NodeId];
    const oldMessages = yield* commitAheadOfFollower(d, gate, leader, follower);
    // If the leader's snapshot also ends at the last entry, further entries move the follower's beyond it.
    if (d.diskSize(leader) < SMALL_DISK_SIZE) {
      const index = d.status(leader).lastApplied + GAP;
      yield* d.submit(leader, GAP, largeValue);
      yield* d.waitFor(() => d.status(leader).lastApplied >= index, 2 * ANSWER_MS);
    }
    yield* gate.take(leader, [follower]);
    yield* gate.admit(() => true);
    yield* d.waitFor(() => d.status(follower).lastApplied >= d.status(leader).lastApplied, LARGE_BACKLOG_MS);
    yield* gate.admit((_from, to) => to !== follower);
    const rounds: Envelope[][] = [];
    const hasSnapshot = yield* untilSnapshot(d, function* () {
      if (rounds.length === lag) yield* gate.deliver(rounds.shift() ?? []);
      const hasCompacted = yield* commitOne(d, leader);
      rounds.push(yield* gate.take(leader, [follower]));
      return hasCompacted;
    });
    if (!hasSnapshot) return;
    yield note(`the snapshots for ${follower} are delayed`);
    yield* gate.admit((_from, to, envelope) => to !== follower || !isSnapshot(envelope));
    const snapshots = [...rounds.flat().filter(isSnapshot), ...(yield* gate.take(leader, [follower], CONTACT_MS))];
    const entries = rounds.flat().filter((envelope) => !isSnapshot(envelope));
    yield* gate.deliver(entries);
    yield connect([leader, follower, witness]);
    yield* d.inject('pause', [voter]);
    yield* commitOne(d, leader);
    yield* d.waitFor(() => d.status(follower).lastApplied >= d.status(leader).lastApplied, CONTACT_MS);
    yield* d.inject('pause', [leader, witness]);
    yield* gate.close();
    yield* gate.deliver([...oldMessages, ...snapshots]);
    yield* d.reboot([follower]);
    yield* gate.deliver(snapshots);
    yield* gate.admit(() => true);
    yield* requireCommitIn(d, [follower, voter, absent]);
  });
}

/**
 * A leader that accepts a snapshot of an earlier term becomes a follower, and may then give its waiting client a wrong
 * reply.
 */
export const snapshotOfEarlierTerm = scripted(
  'a follower restarts with a snapshot, which arrives again when it has a later one, and once more when it leads',
  { ...fastCluster, ...clientsWith(2, { attemptsMax: 1, timeoutMs: 3000 }), tags: ['late-snapshot'] },
  function* (d) {
    const gate = new Gate();
    const [follower, ...others] = d.servers as [NodeId, ...NodeId[]];
    const snapshots: Envelope[] = [];
    yield* d.inject('crash', [follower]);
    const old = yield* commitMarker(d, others);
    if (!(yield* untilSnapshot(d, () => commitOne(d, old)))) return;
    yield* gate.admit((_from, to, envelope) => {
      if (to === follower && isSnapshot(envelope)) snapshots.push(envelope);
      return true;
    });
    yield* d.inject('restart', [follower]);
    yield* d.waitForSender((server) => server === follower && d.status(follower).lastApplied > 0, ELECTION_MS);
    yield* d.reboot([follower]);
    yield* d.requireCaughtUp();
    yield* gate.admit(() => true);
    if (!(yield* untilSnapshot(d, () => commitOne(d, old)))) return;
    yield* d.requireCaughtUp();
    yield* gate.deliver(snapshots);
    // The voter misses an entry, so only the follower can win.
    const voters = d.except(follower, old);
    yield connect([old, follower]);
    yield* commitOne(d, old);
    yield* d.inject('pause', [old]);
    if (!d.assume('the follower was elected', yield* d.elect(follower, voters))) return;
    yield* d.requireCommit(d.except(old), 0);
    yield* d.allowOnly([old, follower]);
    // The next leader's no-op will replace this entry, so a write with a result replaces the client's.
    yield* d.submit(follower);
    yield* d.begin('C2', { ...writeOp(2), firstServer: follower });
    yield wait(ANSWER_MS);
    yield* gate.deliver(snapshots);
    yield connect(others);
    yield* d.inject('resume', [old]);
    const next = yield* d.requireLeader(others);
    for (const value of [1, 2]) yield* d.requireResult('C1', { ...writeOp(value, 'y'), firstServer: next });
    yield heal;
    yield* d.requireCaughtUp();
    yield* d.requireResult('C1', readOp());
  },
);

type Roles = Readonly<Record<'first' | 'third' | 'voter' | 'empty', NodeId>>;

/**
 * Of five servers, `third` takes a snapshot of the first leader's entries under a second leader, and then leads. It
 * sends the snapshot to `empty`. With `hasLaterEntry`, the first leader's term has one more entry after the snapshot.
 */
function* spreadSnapshotOfEarlierTerm(d: Driver, hasLaterEntry: boolean): Steps<Roles | undefined> {
  const [empty, ...group] = d.servers as [NodeId, ...NodeId[]];
  yield* d.inject('pause', [empty]);
  yield connect(group);
  const first = yield* commitMarker(d, group);
  const [second, third, voter] = d.except(empty, first) as [NodeId, NodeId, NodeId];
  const gate = new Gate();
  yield* commitAheadOfFollower(d, gate, first, third);
  yield connect([first, second, voter]);
  yield* d.inject('pause', [third]);
  yield* gate.admit(() => true);
  yield* d.requireCaughtUp([first, second, voter]);
  const snapshotIndex = d.status(first).lastApplied;
  if (hasLaterEntry) {
    yield note(`${first} commits one more entry, and nobody learns of that`);
    yield* d.submit(first);
    yield* d.waitForApply(first, CONTACT_MS);
  }
  yield connect();
  yield* d.inject('pause', [first, voter]);
  if (!d.assume('a second leader was elected', yield* d.elect(second, [third, empty]))) return undefined;
  yield connect([second, third]);
  yield* d.inject('pause', [empty]);
  yield* d.waitFor(() => d.status(third).lastApplied >= snapshotIndex, CONTACT_MS);
  yield wait(ANSWER_MS);
  yield* d.inject('pause', [second]);
  if (!d.assume('a third leader was elected', yield* d.elect(third, [voter, empty]))) return undefined;
  yield connect([third, empty]);
  const hasInstalled = yield* d.waitFor(() => d.status(empty).lastApplied >= snapshotIndex, ELECTION_MS);
  d.assume('the outdated server installed a snapshot', hasInstalled);
  return { first, third, voter, empty };
}

/**
 * A snapshot stands for its last entry in an election. If it claims a later term than that entry's, a server that has
 * installed it can beat one that has the next entry.
 */
export const snapshotInLaterTerm = scripted(
  "a follower takes a snapshot of an earlier term's entries, leads, and sends it to a server that then runs for leader",
  { ...fastCluster, servers: 5, tags: ['vote-after-snapshot'] },
  function* (d) {
    const roles = yield* spreadSnapshotOfEarlierTerm(d, true);
    if (!roles) return;
    const { first, third, voter, empty } = roles;
    yield connect();
    yield* d.inject('pause', [third]);
    if (yield* d.elect(empty, [first, voter], 4 * CONTACT_MS)) yield* requireCommitIn(d, [empty, first, voter]);
  },
);

/** The voter's log ends with the snapshot's last entry, so it rejects AppendEntries that give that entry another term. */
export const snapshotAtEndOfTerm = scripted(
  "a follower's snapshot ends with the last entry of a term; it leads, and another server's log ends with that entry",
  { ...fastCluster, servers: 5 },
  function* (d) {
    const roles = yield* spreadSnapshotOfEarlierTerm(d, false);
    if (roles) yield* requireCommitIn(d, [roles.third, roles.voter, roles.empty]);
  },
);

/** A design takes its snapshot at an index of its own choosing, so the script is tried with several lengths. */
export function lateSnapshot(entries: number): Scenario {
  const name = `a snapshot of ${entries} entries arrives just after the follower has acknowledged later ones`;
  const options = { ...withRetries, tags: ['late-snapshot'], network: { delayMsMin: 1, delayMsMax: 2 } };
  return scripted(name, options, function* (d) {
    const leader = yield* d.requireStableLeader();
    const [other, follower] = d.except(leader) as [NodeId, NodeId];
    function* waitForLeader(): Steps {
      yield* d.waitForSender((server) => server === leader, 110);
      yield wait(3);
    }
    yield* d.requireWrites('C1');
    yield* waitForLeader();
    yield* hold([leader], [follower]);
    yield* hold([other], [leader]);
    yield* d.submit(leader, entries, largeValue);
    yield wait(15 + entries);
    yield* d.allowOnly([leader, follower], [follower, leader], [other, leader]);
    yield* d.submit(leader, 2);
    yield* waitForLeader();
    const { lastApplied } = d.status(leader);
    yield* d.deliverHeld('oldest-first', other);
    yield* d.waitForApply(leader, 20);
    d.assume('the leader applied the first entries', d.status(leader).lastApplied > lastApplied);
    yield* waitForLeader();
    yield release;
    d.assume('the follower acknowledged the later entries', yield* d.waitForApply(leader, 30));
    yield connect([other, follower]);
    yield* d.requireWrites('C2');
  });
}
