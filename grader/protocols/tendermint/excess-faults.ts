import type { BeginEvent } from '../../harness/trace/typed-events.ts';
import { powerOf } from './accessors.ts';
import type { ValidatorState } from './state.ts';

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
