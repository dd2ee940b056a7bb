import { defineView } from '../../harness/protocol/define.ts';
import type { ValidatorState, TendermintTypes } from './state.ts';

/**
 * Defines liveness for Tendermint simulations: every correct validator must eventually decide the last height. There
 * are no clients.
 */
export const tendermintView = defineView<TendermintTypes>({
  leader: (): undefined => undefined,
  // Whether this validator has finished.
  holds: ({ decisions, config }: ValidatorState): boolean => Object.hasOwn(decisions, config.lastHeight),
  // `isOf` and `lastRequest` concern client requests, so they are stubs.
  isOf: (): boolean => false,
  lastRequest: null,
  // Explains why a validator has not finished.
  explainLack: (node: string, states: ReadonlyMap<string, ValidatorState>): string => {
    const state = states.get(node);
    if (!state) return `${node} is down`;
    let height = 1;
    while (Object.hasOwn(state.decisions, height)) height++;
    return `${node} never decides height ${height}`;
  },
  progressGoal: 'every correct validator decides the last height',
  liveness: {
    id: 'LIVE',
    name: 'Progress',
    statement: 'Once messages arrive in time, every correct validator eventually decides a value',
    source: 'Buchman, Kwon & Milosevic 2018, §2.2 (termination), Lemma 7',
  },
});
