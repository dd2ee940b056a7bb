import type { TraceEvent } from '../../harness/trace/events.ts';
import type { BeginEvent } from '../../harness/trace/typed-events.ts';
import { powerOf } from './accessors.ts';
import { isTendermintMessage } from './messages.ts';
import type { ValidatorState } from './state.ts';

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

/**
 * Says why a run's faulty validators may hold a third of the voting power or more. Such a run is a script that sends
 * exact messages to the correct validators, and checks their reactions.
 */
export function explainExcessFaults({
  states,
  adversaries = {},
}: Pick<BeginEvent, 'states' | 'adversaries'>): string | undefined {
  const correct = Object.keys(states).filter((id) => !(id in adversaries));
  const config = states[correct[0] ?? '']?.['config'] as ValidatorState['config'] | undefined;
  if (!config) return undefined;
  const { powers } = config;
  if (3 * powerOf(powers, Object.keys(adversaries)) < powerOf(powers, Object.keys(powers))) return undefined;
  const reaction = `${correct.join(' and ')} ${correct.length === 1 ? 'reacts' : 'react'}`;
  return `This test may exceed the limit of a third, because it checks only how ${reaction}.`;
}
