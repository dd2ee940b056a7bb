import { defineView } from '../../harness/protocol/define.ts';
import type { ValidatorState } from './state.ts';
import type { TendermintTypes } from './trace-types.ts';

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
    return state
      ? `${node} never decides height ${state.height}: it is in round ${state.round}, step ${state.step}`
      : `${node} is down`;
  },
  liveness: { id: 'LIVE', name: 'Progress', source: 'Buchman, Kwon & Milosevic 2018, §2.2 (termination), Lemma 7' },
});
