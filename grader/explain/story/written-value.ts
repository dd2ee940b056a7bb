import { isRecord, isEqual } from '../../harness/kernel/plain.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { membersOf } from '../../harness/trace/subject.ts';
import type { Timeline } from './timeline.ts';

/** Two are enough to show a write that took effect twice. */
const WRITES_MAX = 2;

/** If the timeline ends with a client's read, returns the last entries that wrote its value, each at its first apply. */
export function writesOfValueRead({ events }: Timeline): readonly TraceEvent[] {
  const last = events.at(-1);
  if (last?.kind !== 'leave' || last.departure.kind !== 'answer') return [];
  const { request, reply } = last.departure;
  const result = isRecord(reply) ? reply['result'] : undefined;
  if (!isRecord(request) || !isRecord(result) || result['type'] !== 'read_ok') return [];
  // Designs wrap a command in different ways. A compare-and-set may call its value `to`.
  const writesValue = (data: unknown): boolean =>
    (isRecord(data) && data['key'] === request['key'] && isEqual(data['value'] ?? data['to'], result['value'])) ||
    membersOf(data).some(([, member]) => writesValue(member));
  const byIndex = new Map<number, TraceEvent>();
  for (const event of events) {
    const effect = event.kind === 'leave' ? event.departure : undefined;
    if (effect?.kind !== 'apply' || byIndex.has(effect.index) || isRejection(effect.result)) continue;
    if (writesValue(effect.entry)) byIndex.set(effect.index, event);
  }
  return [...byIndex.values()].slice(-WRITES_MAX);
}

function isRejection(result: unknown): boolean {
  return isRecord(result) && (result['ok'] === false || result['type'] === 'error');
}
