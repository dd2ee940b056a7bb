import type { Run } from '../harness/cluster/simulation.ts';
import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import { isClient } from '../harness/node/node.ts';
import { presentationOfTrace } from '../harness/protocol/registry.ts';
import { actionOf } from '../harness/trace/action-of.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { wrong, type WrongFact } from '../harness/trace/wrong-fact.ts';
import type { Stall } from './explain-stall.ts';

/**
 * Returns what is wrong in a run that broke a rule. If the checker or protocol doesn't say, it is the effect that broke the rule,
 * or the field that a script expected.
 */
export function wrongFactOf({ trace, broken, error }: Run, stall: Stall | undefined): WrongFact | undefined {
  if (error || !broken) return undefined;
  const { violation, field, isInvariant, step } = broken;
  const at = (node: string | undefined, fact: WrongFact): WrongFact => ({ ...(node && { node }), ...fact });
  const events = trace.events.slice(0, step);
  const lost = isInvariant ? presentationOfTrace(events).findLostField?.(events) : undefined;
  if (lost) return lost;
  const isWrongResult = violation.wrong?.kind === 'action' && violation.wrong.field === 'result';
  const relayed = isWrongResult ? findRelayedResult(events) : undefined;
  if (relayed) return relayed;
  if (violation.wrong) return at(violation.nodes[0], violation.wrong);
  if (stall?.wrong) return at(stall.node, stall.wrong);
  if (field !== undefined) return at(violation.nodes[0], wrong.state(...field.split('.')));
  const last = trace.events[step - 1];
  return isInvariant && last?.kind === 'leave'
    ? { kind: 'action', action: actionOf(last.departure), node: last.node }
    : undefined;
}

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
