import type { Lies } from '../../harness/node/behaviour.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { assemblePaxos, paxosContext } from './assemble.ts';
import { orderOf } from './ballots.ts';
import type { Accept, Accepted, Prepare, PromiseReply } from './messages.ts';
import { createPaxosModel, type PaxosModelSpec } from './models/create-model.ts';
import type { PaxosParts } from './parts.ts';
import { paxosInvariants } from './rules.ts';
import { propose } from './script.ts';
import { freshAcceptor, freshProposer, paxosDurableFields, type Ballot } from './state.ts';
import { paxosView } from './view.ts';

/**
 * The replies that a Byzantine acceptor can forge: a promise for any ballot that hides its vote, or an acceptance that
 * never happened.
 */
const paxosForgeries: Lies = {
  grant: (request, behaviour) => {
    if (request.type === 'prepare')
      return { type: 'promise', n: (request as Prepare).n, acceptedN: null, acceptedV: null } satisfies PromiseReply;
    if (behaviour !== 'forge-ack' || request.type !== 'accept') return undefined;
    const { n, v } = request as Accept;
    return { type: 'accepted', n, v } satisfies Accepted;
  },
};

/** The modules ("parts") that form a node, and the task that implements each. */
const nodeTasks = {
  prepare: 'task-11-paxos-prepare',
  accept: 'task-12-paxos-accept',
} as const satisfies Record<keyof PaxosParts, string>;

/** Task 13's module does not run in a node: it analyses histories and models. */
const tasks = { ...nodeTasks, safety: 'task-13-paxos-safety' } as const;

/** Lets task 12's tables also use numbers and lists as ballots, which task 11's reference cannot compare. */
function withAnyBallotFormat({ prepare, accept }: PaxosParts): PaxosParts {
  const isNumberOrList = (ballot: Ballot): boolean => typeof ballot === 'number' || Array.isArray(ballot);
  const compareBallots = (a: Ballot, b: Ballot): number =>
    isNumberOrList(a) && isNumberOrList(b) ? orderOf(a, b) : prepare.compareBallots(a, b);
  return { accept, prepare: { ...prepare, compareBallots } };
}

export const paxosFactory: NodeFactory = defineFactory<PaxosParts>({
  tasks,
  partsWith: (part) => (part === 'safety' ? Object.keys(tasks) : Object.keys(nodeTasks)),
  returnRules: {
    prepare: { synchronous: ['compareBallots'], declaredSynchronous: ['nextBallot'] },
    accept: { declaredSynchronous: ['chooseValue'] },
  },
  isNodeTimer: (name) => name === 'retry',
  programOf: (parts) => assemblePaxos(parts),
  benchOf: (module, parts) => {
    const contextParts = 'onAccept' in module ? withAnyBallotFormat(parts) : parts;
    return fixtureProgram<object>(module, parts, {
      // A table test may call the handlers of either role, so the state has the fields of both.
      fresh: () => ({ ...freshAcceptor(), ...freshProposer() }),
      durable: paxosDurableFields,
      contextOf: (_state, context) => paxosContext(context, contextParts),
    });
  },
  modelOf: (model, program, onStep) => createPaxosModel(model as PaxosModelSpec, program, onStep),
  shell: { lies: paxosForgeries },
  view: paxosView,
  byHand: (part) =>
    part === 'safety'
      ? null
      : {
          servers: 3,
          findObstacle,
          clients: 2,
          hasPassiveServers: true,
          requests: (requestCount) => [propose(`v${requestCount + 1}`)],
          checkers: paxosInvariants,
        },
});

function findObstacle(cluster: LiveNodes): Obstacle | undefined {
  const proposers = cluster.clientStates;
  if (proposers.length === 0 || proposers.some(({ chosen }) => !chosen)) return findLostQuorum(cluster);
  return {
    reason:
      'This run is over: Paxos chooses only one value, and every proposer knows it. Only an earlier fault can have an effect.',
    isPermanent: true,
  };
}
