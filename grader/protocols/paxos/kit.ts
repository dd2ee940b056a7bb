import { paxosView } from './view.ts';
import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import { assemblePaxos, paxosContext } from './assemble.ts';
import { paxosLies } from './lies.ts';
import { modelOf, type Protocol } from './models/protocol-model.ts';
import type { PaxosParts } from './parts.ts';
import { freshAcceptor, freshProposer, paxosDurableFields } from './state.ts';
import { propose } from './script.ts';
import { benchProgram } from '../../harness/suite/bench-program.ts';
import type { ProtocolKit } from '../../harness/protocol/kit.ts';

/** What a node is made of. */
const nodeTasks = {
  prepare: 'task-11-paxos-prepare',
  accept: 'task-12-paxos-accept',
} as const satisfies Record<keyof PaxosParts, string>;

/** Task 13's part belongs to no node: it looks at histories and models of them. */
const tasks = { ...nodeTasks, safety: 'task-13-paxos-safety' } as const;

export const paxosKit: ProtocolKit = {
  tasks,
  partsWith: (part) => (part === 'safety' ? Object.keys(tasks) : Object.keys(nodeTasks)),
  programOf: (parts) => assemblePaxos(parts as unknown as PaxosParts),
  benchOf: (module, given) => {
    const parts = given as unknown as PaxosParts;
    return benchProgram<object>(module, parts, {
      // A row calls the handlers of either role, on the fields that it gives.
      fresh: () => ({ ...freshAcceptor(), ...freshProposer() }),
      durable: paxosDurableFields,
      contextOf: (_state, context) => paxosContext(context, parts),
    });
  },
  modelOf: (model, program, onStep) => modelOf(model as Protocol, program, onStep),
  shell: { lies: paxosLies },
  view: paxosView as unknown as ProtocolView,
  byHand: (part) =>
    part === 'safety'
      ? null
      : {
          servers: 3,
          clients: 2,
          requests: (asked) => [propose(`v${asked + 1}`)],
          checkers: ['BALLOT-UNIQUE', 'PAXOS-DUR', 'PROMISE-MONO', 'ONE-VALUE', 'P2C', 'AGREE'],
        },
};
