import { openWith } from './small-cluster.ts';
import { allReferenceParts, multiPaxosParts, referenceStore } from './reference-parts.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { parseLabTrace, type ParsedTrace } from '../../protocols/comparison/lab/parse-trace.ts';
import { runStack } from '../../protocols/comparison/lab/run-stack.ts';
import { readSpec } from '../../protocols/comparison/lab/spec.ts';
import type { RunRequest, RunSpec, Stack } from '../../protocols/comparison/lab.ts';
import { assembleMultiPaxos } from '../../protocols/multi-paxos/assemble.ts';
import type { ReplicaPart } from '../../protocols/multi-paxos/parts.ts';
import type { NodeProgram } from '../../harness/node/node.ts';
import { assembleRaftCluster } from '../../protocols/raft/assemble.ts';

/**
 * Returns a function that creates nodes of one protocol stack, Raft or Multi-Paxos, from the reference solutions.
 * `replica` overrides the Multi-Paxos replica.
 */
export function stackOf(stack: Stack, replica: ReplicaPart = multiPaxosParts.replica): OpenNode {
  return openWith(
    stack === 'raft'
      ? assembleRaftCluster({ ...allReferenceParts, store: referenceStore })
      : (assembleMultiPaxos({ ...multiPaxosParts, replica }) as NodeProgram<object>),
  );
}

/** Returns validated settings for a run of task 15's protocol comparison, with defaults for omitted fields. */
export function specOf(request: Partial<RunRequest> = {}): RunSpec {
  const spec = readSpec({
    stack: 'raft',
    n: 3,
    workload: { entries: 5, everyMs: 60 },
    faults: { loss: 0, uncommitted: 3 },
    seed: 1,
    ...request,
  });
  if (typeof spec === 'string') throw new Error(spec);
  return spec;
}

/** Simulates a run and returns the observations derived from its trace. */
export async function runAndObserve(request: Partial<RunRequest>, replica?: ReplicaPart): Promise<ParsedTrace> {
  const spec = specOf(request);
  const { trace, noProgressReason, run } = await runStack(spec, stackOf(spec.stack, replica));
  if (!trace) throw new Error(noProgressReason ?? run.error?.fault.summary ?? 'a limit was reached');
  return parseLabTrace(trace);
}
