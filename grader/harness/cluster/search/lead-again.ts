import type { NodeId } from '../../node/node.ts';
import { awaitLeader, bringBack, leaveOut, replaceLeader, settleElection, spareBeside } from './change-round.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS, type Phase } from './phase.ts';
import { probeFormerLeaders, probeProgress } from './probes.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * A leader loses its unfinished requests to a successor, and then leads again at once. Whatever it remembers from its
 * first round is then wrong: its log is shorter, it hasn't heard of the last decision, and its peers are behind. Random
 * rounds rarely bring all of that together.
 */

/** The lost requests reach further into the log than the successor's work and the first of the new work. */
const LOST_REQUESTS = { min: 8, max: 10 } as const;

export function* leadAgain(phase: Phase, seed: number): Steps {
  const { cluster, random, target } = phase;
  const first = yield* awaitLeader(phase);
  if (first === undefined) return;
  yield* phase.decide(1);
  yield* cluster.switchTo([first]);
  yield* phase.submit(random.between(LOST_REQUESTS.min, LOST_REQUESTS.max));
  yield* replaceLeader(phase);
  yield* settleElection(phase);
  yield* phase.decide(1);
  yield* probeFormerLeaders(phase);
  yield* leaveOut(phase, []);
  yield { do: 'wait', ms: 2 * HEARTBEAT_MS };
  const behind = spareBeside(phase, first, cluster.leader);
  yield* leaveOut(phase, behind);
  yield* phase.decide(1);
  yield* bringBack(phase, first);
  // Consecutive seeds take turns: the lost requests come back, or only new ones take their places.
  if (seed % 2 === 1) yield* target.resubmit?.(first) ?? [];
  yield* phase.decide(1);
  if (seed % 2 === 0 && target.crashes) yield* dependOnDisk(phase, first, behind);
  yield* probeProgress(phase);
}

/** Goes on without the peers that stored the leader's last decisions, so that only its disk has them. */
function* dependOnDisk(phase: Phase, leader: NodeId, peers: readonly NodeId[]): Steps {
  yield { do: 'wait', ms: ROUND_TRIP_MS };
  yield* phase.cluster.restart([leader]);
  yield* leaveOut(phase, peers);
}
