import { isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { membersOf } from '../../../harness/trace/subject.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import type { WholeRaftTypes } from '../trace-types.ts';

type Event = TypedEvent<WholeRaftTypes>;

export interface Apply {
  readonly event: Event;
  readonly node: NodeId;
  readonly index: number;
  readonly entry: unknown;
  readonly result: unknown;
}

export function appliesIn(events: readonly Event[]): readonly Apply[] {
  return events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'apply'
      ? [
          {
            event,
            node: event.node,
            index: event.departure.index,
            entry: event.departure.entry.$entry,
            result: event.departure.result,
          },
        ]
      : [],
  );
}

/** Returns the client's request inside an entry of any form. */
export function requestIn(value: unknown): Readonly<Record<string, unknown>> | undefined {
  if (isRecord(value) && 'key' in value && 'clientId' in value) return value;
  return membersOf(value)
    .map(([, member]) => requestIn(member))
    .find((request) => request !== undefined);
}
