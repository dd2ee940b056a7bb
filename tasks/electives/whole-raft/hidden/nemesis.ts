import { connect, heal, isEqual, shuffled, wait } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver.ts';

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
export function* waitForMoment(driver: Driver, leader: NodeId): Steps<NodeId> {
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

export function* recover(driver: Driver): Steps {
  yield heal;
  yield* driver.inject('resume', driver.servers);
  yield* driver.inject('restart', driver.servers);
}
