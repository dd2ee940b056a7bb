import { Cluster, defaultRunLimits, type ClusterOptions } from '../../harness/cluster/cluster.ts';
import { fastMachine, openFirstIncarnation } from '../../harness/cluster/fleet.ts';
import type { HostedNode, OpenNode } from '../../harness/cluster/hosted-node.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import { fastDisk } from '../../harness/disk/disk.ts';
import { calmNetwork } from '../../harness/network/network.ts';
import type { Context, NodeEvent, NodeProgram } from '../../harness/node/node.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { Trace } from '../../harness/trace/trace.ts';

/** A free-form node state for test handlers. */
export type TestNodeState = Record<string, unknown>;

export type Step = (state: TestNodeState, event: NodeEvent, ctx: Context) => unknown;

/** Creates a node program with two fields: `kept` is durable, and `lost` is reset by a crash. */
export function nodeOf(step: Step): NodeProgram<object> {
  return { fresh: () => ({ kept: 0, lost: 0 }), durable: ['kept'], step: step as NodeProgram<object>['step'] };
}

/** Returns a function that creates nodes running this program directly, without a sandbox. */
export function openWith(program: NodeProgram<object>): OpenNode {
  return (init) => openLive(program, init, []);
}

/** A test cluster with fixed delays, and its trace. The servers default to S1 and S2. */
export interface SmallCluster {
  readonly cluster: Cluster;
  readonly events: readonly TraceEvent[];
  readonly trace: Trace;
  /** The effects that a server has emitted so far (the trace's 'leave' events), each as `<time> <kind>`. */
  readonly emittedEffects: (node: string) => string[];
  readonly state: (node: string) => StateCopy;
}

/** Messages take 5 ms and writes 10 ms, unless the options say otherwise. */
export function smallCluster(step: Step, options: Partial<ClusterOptions> = {}): SmallCluster {
  const trace = new Trace();
  const clusterOptions: ClusterOptions = {
    seed: 1,
    servers: ['S1', 'S2'],
    open: openWith(nodeOf(step)),
    start: {},
    network: { ...calmNetwork, delayMsMin: 5, delayMsMax: 5 },
    disk: { ...fastDisk, writeMsMin: 10, writeMsMax: 10 },
    machine: fastMachine,
    limits: defaultRunLimits,
    manualTimers: [],
    exchangeStates: false,
    onEvent: (event) => {
      trace.append(event);
      return false;
    },
    ...options,
  };
  const cluster = new Cluster(
    clusterOptions,
    [...clusterOptions.servers, ...(clusterOptions.clients ?? [])].map(
      (node) => openFirstIncarnation(clusterOptions, node) as HostedNode,
    ),
  );
  return {
    cluster,
    trace,
    events: trace.events,
    emittedEffects: (node) =>
      trace.events.flatMap((event) =>
        event.kind === 'leave' && event.node === node ? [`${event.at} ${describe(event.departure)}`] : [],
      ),
    state: (node) => cluster.fleet.node(node).recorded,
  };
}

function describe(effect: EmittedEffect): string {
  switch (effect.kind) {
    case 'send':
      return `send ${effect.message.type}`;
    case 'reply':
    case 'answer':
      return `${effect.kind} ${String(effect.reply)}`;
    default:
      return effect.kind;
  }
}
