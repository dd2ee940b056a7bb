import type { NodeId } from '../../node/node.ts';
import { campaign } from './change-round.ts';
import { HEARTBEAT_MS, HOP_MS, ROUND_TRIP_MS, type Phase } from './phase.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * A probe asks the cluster for something while the faults still hold. With all servers back, the others would make up
 * for one that is stuck, and a former leader would learn of its successor.
 */

/** A bare quorum of the running group must make progress on a reliable network. It has those that are furthest behind. */
export function* probeProgress({ cluster, target }: Phase): Steps {
  const { leader } = cluster;
  const rankOf = (server: NodeId): number => (server === leader ? -1 : cluster.reportOf(server).lastApplied);
  const members = cluster.bareQuorumOf(cluster.group.toSorted((a, b) => Math.sign(rankOf(a) - rankOf(b)) || 0));
  yield* cluster.switchTo(members);
  yield* cluster.stabilize();
  yield* target.requireProgress?.(members.toSorted()) ?? [];
}

/** Too few servers must not elect the candidate, whatever votes it remembers. The protocol's checkers judge that. */
export function* probeMinority(phase: Phase, candidate: NodeId, voters: readonly NodeId[]): Steps {
  yield* phase.cluster.switchTo([candidate, ...voters]);
  yield* campaign(phase, [candidate]);
  yield { do: 'wait', ms: 2 * ROUND_TRIP_MS };
}

/** A leader that has missed a commit must not serve a read, whatever old replies it gets. */
export function* probeFormerLeaders(phase: Phase): Steps {
  const { cluster, random, target } = phase;
  if (!target.read) return;
  const { group } = cluster;
  for (const former of formerLeaders(phase)) {
    if (!cluster.outsidersRun) yield* cluster.switchTo([former]);
    yield* target.read(former);
    yield { do: 'wait', ms: random.pick([HOP_MS, HEARTBEAT_MS]) };
    yield* cluster.repeatLastMessages(former);
    yield* cluster.switchTo(group);
  }
}

function formerLeaders({ cluster }: Phase): readonly NodeId[] {
  const applied = cluster.lastAppliedAmong(cluster.group);
  return cluster.leadersAmong(cluster.outsiders).filter((server) => cluster.reportOf(server).lastApplied < applied);
}
