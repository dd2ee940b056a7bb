import { shuffled } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import type { PendingEvent } from '../fleet-environment.ts';
import { isExecution } from '../hosted-node.ts';
import type { ObservedRun } from '../reactions.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS, RoundDriver, type Held, type RoundTarget } from './round-driver.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * Random faults rarely let a write, a call or a message outlast an election. Code that keeps something across a round
 * (a term, ballot, view or height) then never meets the new round with it.
 *
 * A run holds one kind of event at one server, ends one or two rounds, and releases the events at a moment when they
 * can do harm.
 */

export function* outlastRounds(run: ObservedRun, target: RoundTarget, held: Held): Steps {
  const { servers, seed, random } = run;
  const driver = new RoundDriver(run, target);
  const isPartitioned = target.rounds.endedBy === 'partition';
  // Four consecutive seeds have all combinations.
  const hasSecondChange = seed % 4 < 2;
  const interruptsTakeover = isPartitioned && (seed + 1) % 4 < 2;
  let first = yield* driver.awaitLeader(0);
  yield* driver.decide(1);
  if (interruptsTakeover) first = yield* beginTakeover(driver);
  const delayedServer =
    first !== undefined && (interruptsTakeover || random.chance(0.7)) ? first : random.pick(servers);
  let isFirstRound = true;
  // A disk and a state machine work in order, so whatever follows the held event waits too.
  const holdsLaterEvents = held === 'write' || held === 'execution';
  yield {
    do: 'withhold',
    selects: (pending) => (holdsLaterEvents || isFirstRound) && isHeld(pending, held, delayedServer),
  };
  if (interruptsTakeover) yield { do: 'wait', ms: ROUND_TRIP_MS };
  else yield* leaveWorkUnfinished(driver, isPartitioned ? first : undefined);
  yield* driver.endRound();
  isFirstRound = false;
  // A server sends nothing while it waits for a write, so it couldn't lead again.
  const releasesEarly = !hasSecondChange || (held === 'write' && delayedServer === first);
  yield* dependOnFormerLeader(driver, first);
  if (releasesEarly) yield* releaseDuringWork(driver, held);
  // Without the write, there may be no majority.
  else if (held !== 'write') yield* driver.decide(random.between(1, 2));
  if (hasSecondChange) {
    yield* driver.bringBack(first);
    yield* releasesEarly ? driver.decide(2) : releaseDuringWork(driver, held);
  }
  yield* driver.finish();
}

/** Elects a leader that must first repair some of its peers, and returns it. */
function* beginTakeover(driver: RoundDriver): Steps<NodeId | undefined> {
  const leader = driver.leader();
  const behind = driver.minorityBeside(leader);
  yield* driver.leaveOut(behind);
  yield* driver.decide(2);
  yield* driver.endRound(driver.except(leader, ...behind)[0]);
  return driver.leader();
}

/** Submits requests. Those of `leader` reach all of its peers, one, or none. */
function* leaveWorkUnfinished(driver: RoundDriver, leader: NodeId | undefined): Steps {
  const { random } = driver;
  if (leader !== undefined) {
    const peers = shuffled(driver.except(leader), random);
    const reached = peers.slice(0, random.pick([0, 0, 1, peers.length]));
    yield { do: 'connect', groups: [[leader, ...reached], peers] };
  }
  yield* driver.submit(random.between(1, 4));
  yield { do: 'wait', ms: random.pick([ROUND_TRIP_MS, HEARTBEAT_MS]) };
}

/** Lets the new leader decide other values, and then makes it need the former leader for a majority. */
function* dependOnFormerLeader(driver: RoundDriver, former: NodeId | undefined): Steps {
  const leader = driver.leader();
  if (driver.random.chance(0.5)) yield* driver.decide(driver.random.between(1, 2));
  yield* driver.leaveOut(leader === undefined || leader === former ? [] : driver.minorityBeside(leader, former));
}

/** Releases the held events while new requests are under way, or right after they are decided. */
function* releaseDuringWork(driver: RoundDriver, held: Held): Steps {
  const { random } = driver;
  const count = random.between(1, 3);
  if (held !== 'write' && random.chance(0.4)) yield* driver.decide(count);
  else {
    yield* driver.submit(count);
    yield { do: 'wait', ms: random.pick([0, ROUND_TRIP_MS, HEARTBEAT_MS]) };
  }
  yield { do: 'withhold', selects: undefined };
  yield* driver.decide(1);
}

function isHeld(pending: PendingEvent, held: Held, server: NodeId): boolean {
  if (pending.kind === 'envelope') {
    const { from, to } = pending.envelope;
    return held === 'incoming' ? to === server : held === 'outgoing' && from === server;
  }
  if (pending.node.id !== server) return false;
  if (pending.kind === 'written') return held === 'write';
  return held === (pending.kind === 'timer' && isExecution(pending.name) ? 'execution' : 'timer');
}
