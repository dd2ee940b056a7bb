import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import { isClient } from '../harness/node/node.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { wrong, type WrongFact } from '../harness/trace/wrong-fact.ts';

/**
 * If the last event is a client's result that only passes on a server's reply, returns the fact that this reply is
 * wrong. A reply from before the operation began doesn't count, because the client should have ignored it.
 */
export function findRelayedResult(events: readonly TraceEvent[]): WrongFact | undefined {
  const last = events.at(-1);
  if (last?.kind !== 'leave' || last.departure.kind !== 'answer' || !isClient(last.node)) return undefined;
  const result = isRecord(last.departure.reply) ? last.departure.reply['result'] : undefined;
  if (!isRecord(result)) return undefined;
  const start = events.findLastIndex(
    (event) => event.kind === 'step' && event.node === last.node && event.event.kind === 'client',
  );
  const source = events
    .slice(start + 1)
    .filter((event) => event.kind === 'leave')
    .findLast(
      ({ departure: effect }) => effect.kind === 'reply' && effect.to === last.node && isEqual(effect.reply, result),
    );
  return source && { ...wrong.effect(source.departure, 'value' in result ? 'value' : 'type'), node: source.node };
}
