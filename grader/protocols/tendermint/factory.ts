import { tendermintView } from './view.ts';
import { assembleTendermint, tendermintContext, validatorsOf } from './assemble.ts';
import { tendermintForgeries } from './forgeries.ts';
import type { TendermintParts } from './parts.ts';
import { freshValidator, tendermintDurableFields, type ValidatorState } from './state.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import { parseTimerName } from './accessors.ts';
import { gossipTimer } from './gossip.ts';
import { isTendermintMessage } from './messages.ts';
import { tendermintPlaySetup } from './play-setup.ts';

/** The task that implements each module ("part") of a validator. */
const tasks = {
  tendermint: 'task-20-tendermint',
} as const satisfies Record<keyof TendermintParts, string>;

export const tendermintFactory: NodeFactory = defineFactory<TendermintParts>({
  tasks,
  partsWith: () => Object.keys(tasks),
  returnRules: { tendermint: { resultIgnored: ['onStart', 'onProposal', 'onPrevote', 'onPrecommit', 'onTimeout'] } },
  isNodeTimer: (name) => name === gossipTimer || parseTimerName(name) !== undefined,
  programOf: (parts) => assembleTendermint(parts),
  benchOf: (module, parts) =>
    fixtureProgram<object>(module, parts, {
      fresh: (id, peers) => freshValidator(validatorsOf(id, peers)),
      durable: tendermintDurableFields,
      contextOf: (state, context) => tendermintContext(state as ValidatorState, context),
      isMessage: isTendermintMessage,
    }),
  shell: { lies: tendermintForgeries, isSigned: true },
  view: tendermintView,
  byHand: () => tendermintPlaySetup,
});
