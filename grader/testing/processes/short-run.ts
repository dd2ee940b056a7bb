import { scratchFolder } from '../scratch.ts';
import type { NodeCommand } from '../../apps/processes/cluster/node-process.ts';
import { runCluster, type ClusterResult, type ClusterSettings } from '../../apps/processes/cluster/run-cluster.ts';
import { defaultClusterLimits } from '../../apps/processes/cluster/process-cluster.ts';

/** Runs a cluster for a fixed number of operations rather than a fixed time, so tests also pass on slow machines. */
export function shortRun(
  command: NodeCommand,
  settings: Partial<ClusterSettings> = {},
  signal = new AbortController().signal,
): Promise<ClusterResult> {
  return runCluster(
    {
      ...defaultClusterLimits,
      command: () => command,
      nodes: ['n1', 'n2', 'n3'],
      clients: 6,
      keys: 2,
      rate: 400,
      seed: 1,
      forMs: 60_000,
      operationsMax: 300,
      plan: [],
      testsDurability: false,
      folder: scratchFolder('cluster '),
      ...settings,
    },
    { signal, onStatus: () => undefined },
  );
}
