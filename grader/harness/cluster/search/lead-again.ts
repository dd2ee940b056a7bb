import type { NodeId } from '../../node/node.ts';
import type { ObservedRun } from '../reactions.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS, RoundDriver, type RoundTarget } from './round-driver.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * A leader loses its unfinished requests to a successor, and then leads again at once. Whatever it remembers from its
 * first round is then wrong: its log is shorter, it hasn't heard of the last decision, and its peers are behind.
 */

/** The lost requests reach further into the log than the successor's work and the first of the new work. */
const LOST_REQUESTS = { min: 8, max: 10 } as const;

export function* leadAgain(run: ObservedRun, target: RoundTarget): Steps {
  // Client nodes choose their own servers and moments, so direct requests replace theirs.
  const driver = new RoundDriver(run, target.rounds.directRequest ? { ...target, command: undefined } : target);
  const first = yield* driver.awaitLeader(0);
  if (first === undefined) return;
  yield* driver.decide(1);
  yield* readBack(driver);
  yield* driver.leaveOut([first]);
  yield* driver.submit(run.random.between(LOST_REQUESTS.min, LOST_REQUESTS.max));
  yield* driver.endRound(run.random.pick(driver.except(first)));
  const successor = driver.leader();
  yield* driver.decide(1);
  // The first decision may be only the successor's no-op.
  yield { do: 'wait', ms: ROUND_TRIP_MS };
  yield* driver.readBack(first);
  yield* driver.leaveOut([]);
  yield* driver.catchUp(first);
  const behind = driver.minorityBeside(first, successor);
  yield* driver.leaveOut(behind);
  yield* driver.decide(1);
  yield* returnUninformed(driver, first, successor);
  yield* driver.readBack();
  // Consecutive seeds take turns: the lost requests come back, or only new ones take their places.
  if (run.seed % 2 === 1) yield* driver.retry();
  yield* driver.decide(1);
  yield { do: 'wait', ms: HEARTBEAT_MS };
  if (run.seed % 2 === 1) yield* driver.decide(LOST_REQUESTS.min);
  else if (target.reboots) yield* dependOnDisk(driver, first, behind);
  yield* driver.finish();
  yield* readBack(driver);
}

/** Elects the former leader before it hears of its successor's last decision. */
function* returnUninformed(driver: RoundDriver, former: NodeId, successor: NodeId | undefined): Steps {
  yield { do: 'withhold', selects: (pending) => pending.kind === 'envelope' && pending.envelope.from === successor };
  yield* driver.endRound(former);
  yield { do: 'withhold', selects: undefined };
  if (driver.leader() !== former) yield* driver.bringBack(former);
}

/** Goes on without the peers that stored the leader's last decisions, so that only its disk has them. */
function* dependOnDisk(driver: RoundDriver, leader: NodeId, peers: readonly NodeId[]): Steps {
  yield { do: 'crash', node: leader };
  yield* driver.leaveOut(peers);
  yield { do: 'restart', node: leader };
  yield { do: 'wait', ms: HEARTBEAT_MS };
  yield* driver.awaitLeader(0);
  yield* driver.decide(1);
}

function* readBack(driver: RoundDriver): Steps {
  yield* driver.readBack();
  yield { do: 'wait', ms: HEARTBEAT_MS };
}
