import type { TraceEvent } from '../../harness/trace/events.ts';
import { isTendermintMessage } from './messages.ts';

/** Explains a second decision by the last prevote against an earlier lock, and the step that gave up that lock. */
export function explainDisagreement(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const last = events.at(-1);
  if (last?.kind !== 'leave' || last.departure.kind !== 'decide') return [];
  const faulty = events[0]?.kind === 'begin' ? (events[0].adversaries ?? {}) : {};
  const votes = events.flatMap((event) => {
    if (event.kind !== 'leave' || event.departure.kind !== 'send' || event.node in faulty) return [];
    const { message } = event.departure;
    return isTendermintMessage(message) &&
      message.type !== 'proposal' &&
      message.id !== null &&
      message.signer === event.node
      ? [{ event, ...message }]
      : [];
  });
  const precommits = votes.filter(({ type }) => type === 'precommit');
  const prevote = votes.findLast(
    ({ type, signer, height, round, id }) =>
      type === 'prevote' &&
      precommits.some((old) => old.signer === signer && old.height === height && old.round < round && old.id !== id),
  );
  if (!prevote) return [];
  const unlock = events
    .slice(0, events.indexOf(prevote.event))
    .findLast(
      (event) =>
        event.kind === 'step' &&
        event.node === prevote.signer &&
        event.before['height'] === prevote.height &&
        event.changed.includes('lockedRound') &&
        event.after['lockedRound'] === -1,
    );
  return unlock ? [prevote.event, unlock] : [prevote.event];
}
