// Faults that are drawn at random, but timed by what the servers have just done.

import { connect, heal, isEqual, note, shuffled, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver-scenarios.ts';
import { CheckedLoad, finalPhase, scripted } from './scenarios.ts';

export interface NemesisOptions {
  readonly forMs: number;
  readonly submits: boolean;
  readonly crashes: boolean;
}

/** Interrupts one leader after another, at the moments when its work is half done. */
export function* interruptLeaders(driver: Driver, { forMs, submits, crashes }: NemesisOptions): Steps {
  const { run } = driver;
  const endMs = run.now() + forMs;
  let term = 0;
  const findNewLeader = (): NodeId | undefined =>
    driver.servers.find((server) => driver.status(server).isLeader && driver.status(server).term > term);
  yield* driver.keepDuplicates();
  while (run.now() < endMs) {
    const leader = yield* driver.waitFor(findNewLeader, 800);
    if (leader === undefined) {
      yield* recover(driver);
      // The current leader is the next target.
      term = Math.max(0, term - 1);
      continue;
    }
    term = driver.status(leader).term;
    if (submits) yield* driver.submit(leader, run.random.pick([0, 1, 1, 2, 3, 12]));
    const lastActive = yield* waitForMoment(driver, leader);
    yield* crashes && run.random.chance(0.5) ? crashSome(driver, leader, lastActive) : cutOff(driver, leader);
  }
}

/** Restarts one server after another, each just after it has sent something that it must remember. */
export function* rebootSenders(driver: Driver, forMs: number): Steps {
  const { run } = driver;
  const endMs = run.now() + forMs;
  while (run.now() < endMs) {
    yield wait(run.random.between(20, 200));
    const leader = driver.leaderOf();
    const before = new Map(driver.servers.map((server) => [server, driver.status(server)]));
    const hasAdvanced = (server: NodeId): boolean => !isEqual(driver.status(server), before.get(server));
    // A leader's restart stops all progress for a while, so it is the rarer choice.
    const sparesLeader = run.random.chance(0.75);
    const sender = yield* driver.waitForSender(
      (server) => hasAdvanced(server) && !(sparesLeader && server === leader),
      400,
    );
    if (sender !== undefined) yield* driver.reboot([sender]);
  }
}

/** Returns the server that has just acted. */
function* waitForMoment(driver: Driver, leader: NodeId): Steps<NodeId> {
  const { random } = driver.run;
  switch (random.pick(['elected', 'answered', 'applied', 'applied', 'later'] as const)) {
    case 'elected':
      return leader;
    case 'answered': {
      let skipped = random.between(0, 5);
      return (yield* driver.waitForSender((server) => server !== leader && skipped-- === 0, 200)) ?? leader;
    }
    case 'applied':
      yield* driver.waitForApply(leader, 200);
      return leader;
    case 'later':
      yield wait(random.between(20, 200));
      return leader;
  }
}

/** Leaves the leader in a minority, or pauses it while its old messages arrive again. */
function* cutOff(driver: Driver, leader: NodeId): Steps {
  const { random } = driver.run;
  if (random.chance(0.3)) {
    yield* recover(driver);
    yield* driver.inject('pause', [leader]);
    yield* driver.deliverHeld(random.pick(['newest-first', 'oldest-first']));
    yield* driver.keepDuplicates();
    return;
  }
  const others = shuffled(driver.except(leader), random);
  const minority = [leader, ...others.splice(0, random.between(0, Math.max(0, (others.length >> 1) - 1)))];
  yield connect(minority, others);
  yield* driver.inject('resume', driver.servers);
  yield* driver.inject('restart', driver.servers);
}

function* crashSome(driver: Driver, leader: NodeId, lastActive: NodeId): Steps {
  const { random } = driver.run;
  if (random.chance(0.3)) return yield* driver.reboot(driver.servers);
  yield* driver.inject('crash', [lastActive, leader]);
  yield* driver.inject('resume', driver.servers);
  yield* driver.inject('restart', random.chance(0.5) ? driver.except(leader) : driver.servers);
  yield heal;
}

function* recover(driver: Driver): Steps {
  yield heal;
  yield* driver.inject('resume', driver.servers);
  yield* driver.inject('restart', driver.servers);
}

// In the runs below, a bare majority must make progress. No third server then hides a follower that is stuck, or
// replaces an entry that a server has lost.

const ROUND_COUNT = 8;

const quorumOf = (d: Driver): number => (d.servers.length >> 1) + 1;

/**
 * Each majority shares as few servers as possible with the one before. Those alone carry the committed entries over.
 */
export function changingMajorities(servers: number): Scenario {
  const name = `one bare majority of ${servers} servers after another, and very old messages, with crashes and snapshots`;
  // The search does the same, but reaches few snapshots.
  return scripted(name, { ...finalPhase, servers }, function* (d) {
    const { random } = d.run;
    const load = new CheckedLoad(d, 'large');
    const sizes = [1, 3, 12, 22];
    let group = shuffled(d.servers, random).slice(0, quorumOf(d));
    yield* d.keepDuplicates();
    yield connect(group);
    for (let round = 0; round < ROUND_COUNT; round++) {
      const leader = random.chance(0.6)
        ? yield* load.requireCommit(group)
        : yield* d.waitFor(() => d.leaderOf(group), 3000);
      if (leader !== undefined) {
        yield* load.submit(leader, random.pick(sizes));
        yield* waitForMoment(d, leader);
      }
      const outsiders = d.except(...group);
      const staying = shuffled(group, random).slice(0, quorumOf(d) - outsiders.length);
      const leaving = group.filter((server) => !staying.includes(server));
      if (random.chance(0.5)) yield* deliverOldMessages(d, random.pick(d.servers));
      group = [...outsiders, ...staying];
      yield connect(group);
      if (leader !== undefined && leaving.includes(leader)) yield* load.submit(leader, random.pick([0, ...sizes]));
      if (random.chance(0.4)) yield* d.reboot(staying);
      // A server that is down doesn't raise its term, so the leader can survive its return.
      if (random.chance(0.5)) yield* d.inject('crash', leaving);
      yield* d.inject('restart', outsiders);
    }
    yield* requireEachMajority(d, load, group);
  });
}

/** The followers learn of commits in batches of different sizes, so the servers' snapshots end at different indices. */
export function unevenFollowers(servers: number): Scenario {
  const name = `${servers} servers take snapshots at different times, get old messages, and continue as bare majorities`;
  return scripted(name, { ...finalPhase, servers }, function* (d) {
    const { random } = d.run;
    const load = new CheckedLoad(d, 'large');
    yield* d.keepDuplicates();
    let group = d.servers;
    for (let round = 0; round < 3; round++) {
      const leader = yield* load.requireCommit(group);
      yield* recover(d);
      for (let count = random.between(3, 8); count > 0; count--) {
        const follower = random.pick(d.except(leader));
        yield { do: 'cut', links: [random.chance(0.6) ? [follower, leader] : [leader, follower]] };
        yield* load.submit(leader, random.between(1, 5));
        yield wait(random.between(15, 50));
      }
      for (const sender of shuffled(d.servers, random)) yield* deliverOldMessages(d, sender);
      const followers = shuffled(d.except(leader), random);
      group = (random.chance(0.75) ? [leader, ...followers] : followers).slice(0, quorumOf(d));
      yield connect(group);
      yield* d.inject('crash', d.except(...group));
    }
    yield* requireEachMajority(d, load, group);
  });
}

/**
 * Delivers copies of what the sender has sent since the last such delivery, lost messages included. It stops at a
 * random one, because the remaining ones could repair what that one has broken. Leaves all links cut.
 */
function* deliverOldMessages(d: Driver, sender: NodeId): Steps {
  const { random } = d.run;
  let remaining = random.pick([2, 5, 10, 20, 40, Infinity]);
  yield note(`old messages of ${sender} arrive`);
  yield* d.allowOnly(...d.except(sender).map((to) => [sender, to] as const));
  yield { do: 'release', order: random.pick(['oldest-first', 'newest-first'] as const), from: sender };
  yield* d.waitForEvent(
    (step) =>
      (step.kind === 'step' && 'from' in step.event && step.event.from === sender && --remaining === 0) || undefined,
    0,
  );
  yield* d.allowOnly();
  yield wait(0);
  yield* d.keepDuplicates([sender]);
}

/**
 * Begins with `first`, which is connected. Of more than three servers, it tries as many majorities as there are
 * servers.
 */
function* requireEachMajority(d: Driver, load: CheckedLoad, first: readonly NodeId[]): Steps {
  const order = [...first, ...d.except(...first)];
  for (let start = 0; start < order.length; start++) {
    const group = [...order, ...order].slice(start, start + quorumOf(d));
    yield connect(group);
    yield* d.inject('restart', group);
    yield* load.submit(yield* load.requireCommit(group));
  }
}
