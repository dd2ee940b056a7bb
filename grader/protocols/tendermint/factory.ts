import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import { tendermintView } from './view.ts';
import { assembleTendermint, tendermintContext, validatorsOf } from './assemble.ts';
import { tendermintForgeries } from './forgeries.ts';
import type { TendermintParts } from './parts.ts';
import { freshValidator, tendermintDurableFields, type ValidatorState } from './state.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';

const tasks = {
  tendermint: 'task-20-tendermint',
} as const satisfies Record<keyof TendermintParts, string>;

export const tendermintFactory: NodeFactory = {
  tasks,
  partsWith: () => Object.keys(tasks),
  programOf: (parts) => assembleTendermint(parts as unknown as TendermintParts),
  benchOf: (module, parts) =>
    fixtureProgram<object>(module, parts, {
      fresh: (id, peers) => freshValidator(validatorsOf(id, peers)),
      durable: tendermintDurableFields,
      contextOf: (state, context) => tendermintContext(state as ValidatorState, context),
    }),
  shell: { lies: tendermintForgeries, isSigned: true },
  view: tendermintView as unknown as ProtocolView,
  // There are no client requests: validators generate their own values.
  byHand: () => ({ servers: 4, requests: () => [], checkers: ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'] }),
};
