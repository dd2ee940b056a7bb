import type { Run } from '../../harness/cluster/simulation.ts';
import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { isNumberedEvent } from '../../harness/trace/numbered-events.ts';

/** What the trace says about a turn: its event, and then each write that ends before the node's next event. */
export interface RunTurn {
  /** A start has the number of its restart, if any. */
  readonly number: number | undefined;
  readonly isStart: boolean;
  readonly steps: RunStep[];
}

interface RunStep {
  readonly at: Milliseconds;
  /** The fields of the state that it changed. */
  readonly changed: readonly string[];
  readonly before?: StateCopy;
  readonly after?: StateCopy;
}

/** Lists each node's turns in order. */
export function turnsByNode({ trace: { events }, error }: Run): ReadonlyMap<NodeId, RunTurn[]> {
  const turns = new Map<NodeId, RunTurn[]>();
  const restarts = new Map<NodeId, number>();
  const add = (node: NodeId, kind: string, number: number, step: RunStep): void => {
    const own = turns.getOrInsertComputed(node, () => []);
    if (kind === 'durable') own.at(-1)?.steps.push(step);
    else own.push({ number: kind === 'start' ? restarts.get(node) : number, isStart: kind === 'start', steps: [step] });
  };
  let count = 0;
  for (const event of events) {
    if (isNumberedEvent(event)) count++;
    if (event.kind === 'restart') restarts.set(event.node, count);
    if (event.kind === 'step') add(event.node, event.event.kind, count, event);
  }
  // The event whose handler threw is not in the trace.
  if (error?.event) add(error.node, error.event.kind, count + 1, { at: events.at(-1)?.at ?? 0, changed: [] });
  return turns;
}
