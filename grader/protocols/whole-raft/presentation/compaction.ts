/** Recognizes the snapshots of any design by how its state changes. */
import { isEqual } from '../../../harness/kernel/plain.ts';
import type { NodeEvent } from '../../../harness/node/node.ts';
import { membersOf } from '../../../harness/trace/subject.ts';
import { hasRequest } from '../stored-entries.ts';
import { isWrappedMessage } from '../trace-types.ts';
import { requestIn, type Apply } from './applies.ts';
import type { Step } from './step-changes.ts';

/**
 * Returns the durable fields that first change when a server discards the first applied request. Empty if no server has
 * taken a snapshot, or if the design hides its requests or keeps its log and its snapshot in one field.
 */
export function findSnapshotFields(steps: readonly Step[], applies: readonly Apply[]): readonly string[] {
  const first = applies.find(({ entry }) => requestIn(entry));
  const request = requestIn(first?.entry);
  if (!first || !request) return [];
  const changedEarlier = new Set<string>();
  for (const { before, after, changed } of steps) {
    const fields = changed.filter((field) => !changedEarlier.has(field) && after.$durable?.includes(field));
    const hasApplied = (after.$status?.lastApplied ?? 0) >= first.index;
    if (fields.length > 0 && hasApplied && hasRequest(before, request) && !hasRequest(after, request)) return fields;
    for (const field of fields) changedEarlier.add(field);
  }
  return [];
}

/** Whether the event is a message with the data of a snapshot that its sender has had. */
export function bringsSnapshot(
  event: NodeEvent | undefined,
  steps: readonly Step[],
  fields: readonly string[],
): boolean {
  if (event?.kind !== 'message' || !isWrappedMessage(event.message)) return false;
  const sent = objectsIn(event.message.$message);
  const isSent = (snapshot: unknown): boolean =>
    [snapshot, ...objectsIn(snapshot)].some((part) => sent.some((other) => isEqual(part, other)));
  return steps.some(
    ({ node, changed, after }) =>
      node === event.from && fields.some((field) => changed.includes(field) && isSent(after[field])),
  );
}

/** Returns the members that have members themselves. */
export function objectsIn(value: unknown): readonly unknown[] {
  return membersOf(value)
    .map(([, member]) => member)
    .filter((member) => membersOf(member).length > 0);
}
