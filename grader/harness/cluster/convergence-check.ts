import type { NodeId } from '../node/node.ts';
import {
  findUnanswered,
  violationOfUnanswered,
  POLL_INTERVAL_MS,
  type LivenessCheckOptions,
} from './liveness-check.ts';
import type { Convergence } from './scenario.ts';

/*
 * A final command hides bugs in which only a new command makes the cluster move, so some runs end idle: the clients
 * stop, the faults heal, and the protocol's `view.convergence` must find no server behind.
 */

interface Lag {
  readonly summary: string;
  readonly nodes: readonly NodeId[];
}

/**
 * The last phase of a run that ends idle, after all faults have healed. Submits nothing, and reports a violation unless
 * every correct member catches up in time.
 */
export async function checkConvergence(options: LivenessCheckOptions): Promise<void> {
  const { cluster, judge, withinMs } = options;
  const { convergence } = options.protocol;
  if (!convergence) throw new Error("This scenario ends idle, but the protocol's view defines no `convergence`.");
  const endMs = cluster.time + withinMs;
  let lag: Lag | undefined;
  do {
    await cluster.run(cluster.time + POLL_INTERVAL_MS);
    if (cluster.hasStopped || judge.broken) return;
    lag = findLag(options, convergence);
  } while (lag && cluster.time < endMs);
  if (!lag) return;
  judge.miss(convergence.rule, {
    ...lag,
    expected: `every server catches up within ${withinMs} ms after the last fault, even without a new command`,
  });
}

function findLag(options: LivenessCheckOptions, { describeLag }: Convergence): Lag | undefined {
  const { cluster, judge, protocol, faulty, clients } = options;
  const states = new Map([...cluster.fleet.states()].filter(([id]) => !faulty.includes(id)));
  const members = (protocol.members?.(states) ?? cluster.fleet.servers).filter((id) => states.has(id));
  if (members.length === 0) return undefined;
  const leader = protocol.leader(states);
  if (leader === undefined) return { summary: 'there is no leader', nodes: members.slice(0, 1) };
  // The leader comes last, because a follower that lags may be what keeps it from committing.
  for (const node of members.toSorted((a, b) => Number(a === leader) - Number(b === leader))) {
    const summary = describeLag(node, leader, states, judge.trace.events);
    if (summary !== undefined) return { summary, nodes: [node] };
  }
  const unanswered = clients && !protocol.serversMayIgnoreRequests && findUnanswered(cluster, [...states.keys()]);
  return unanswered ? violationOfUnanswered(unanswered) : undefined;
}
