import { isEqual } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { ObservationInput, ObservationSite } from '../../../harness/protocol/observations.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import type { WholeRaftTypes } from '../trace-types.ts';
import { changesOf, isTruncation, type Step } from './step-changes.ts';

export interface WholeRaftObservations {
  /** A message made a server delete an entry that the message's sender applies, earlier or later in the run. */
  readonly deletionsOfSendersEntry: readonly ObservationSite[];
  /** A server restarted before the run failed. */
  readonly restarts: readonly ObservationSite[];
}

type Events = readonly TypedEvent<WholeRaftTypes>[];

export function observeWholeRaft({ traces, endings = traces }: ObservationInput): WholeRaftObservations {
  return {
    deletionsOfSendersEntry: traces.flatMap(([test, events]) =>
      findDeletions(events as Events).map((node) => ({ test, node })),
    ),
    restarts: endings.flatMap(([test, events]) =>
      events.flatMap((event) => (event.kind === 'restart' ? { test, node: event.node } : [])),
    ),
  };
}

function findDeletions(events: Events): readonly NodeId[] {
  const isAppliedBy = (node: NodeId, entry: unknown): boolean =>
    events.some(
      (event) =>
        event.kind === 'leave' &&
        event.node === node &&
        event.departure.kind === 'apply' &&
        isEqual(event.departure.entry.$entry, entry),
    );
  return events.flatMap((step) => {
    if (step.kind !== 'step' || step.event.kind !== 'message' || !isTruncation(step)) return [];
    const { from } = step.event;
    return removedItemsOf(step).some((item) => isAppliedBy(from, item)) ? [step.node] : [];
  });
}

/** Returns the items that the step cut from an array without replacing them. */
function removedItemsOf(step: Step): readonly unknown[] {
  return changesOf(step).shown.flatMap(({ kind, before, after }) => {
    if (kind !== 'truncate') return [];
    const [old, kept] = [before, after] as [readonly unknown[], readonly unknown[]];
    if (!isEqual(old.slice(0, kept.length), kept)) return [];
    return old.slice(kept.length).filter((item) => !kept.some((other) => isEqual(other, item)));
  });
}
