import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import type { Subject } from '../../harness/trace/subject.ts';

/** A step or a crash in which a subject's value changed at one node. */
export interface ValueChange {
  readonly subject: Subject;
  readonly event: TraceEvent;
  readonly node: NodeId;
  /** Whether the node has no such value afterwards. */
  readonly isLoss: boolean;
}

/** Lists a subject's changes in order. A count that falls but stays above zero is no change. */
export function historyOf(subject: Subject, events: readonly TraceEvent[]): readonly ValueChange[] {
  const states = new Map<NodeId, StateCopy>();
  const changes: ValueChange[] = [];
  const record = (event: TraceEvent, node: NodeId, before: StateCopy, after: StateCopy): void => {
    const [old, current] = [readSubject(subject, before), readSubject(subject, after)];
    const isLoss = current === undefined;
    if (isEqual(old, current) || (isLoss && subject.mayDiscard?.(after))) return;
    changes.push({ subject, event, node, isLoss });
  };
  for (const event of events) {
    if (event.kind === 'begin') for (const [node, state] of Object.entries(event.states)) states.set(node, state);
    if (event.kind === 'restart') states.set(event.node, event.state);
    if (event.kind === 'step') states.set(event.node, event.after);
    if (event.kind === 'step' && event.changed.length > 0) record(event, event.node, event.before, event.after);
    if (event.kind === 'crash') record(event, event.node, states.get(event.node) ?? {}, event.disk);
  }
  return changes;
}

/** A state of another shape, such as a client's or an empty disk, doesn't have the value. */
export function readSubject(subject: Subject, state: StateCopy | undefined): unknown {
  try {
    return state && subject.read(state);
  } catch {
    return undefined;
  }
}
