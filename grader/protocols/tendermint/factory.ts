import type { Lies } from '../../harness/node/behaviour.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import type { NodeFactory, ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { parseTimerName, proposerOf } from './accessors.ts';
import { assembleTendermint, tendermintContext, validatorsOf } from './assemble.ts';
import { gossipTimer, type LongRunConfig } from './gossip.ts';
import { isTendermintMessage, type Precommit, type Prevote, type Proposal } from './messages.ts';
import type { TendermintParts } from './parts.ts';
import { freshValidator, tendermintDurableFields, type ValidatorState } from './state.ts';
import { tendermintView } from './view.ts';

/**
 * The conflicting messages that a Byzantine validator can send: two proposals, or votes for two values or for a value
 * and nil.
 */
const tendermintForgeries: Lies = {
  contradict: (message, received) => {
    if (!isTendermintMessage(message)) return undefined;
    if (message.type === 'proposal')
      return {
        ...message,
        value: `another block ${message.height}, round ${message.round}`,
        validRound: -1,
      } satisfies Proposal;
    const proposed = received.find(
      (one) => isTendermintMessage(one) && one.type === 'proposal' && one.height === message.height,
    ) as Proposal | undefined;
    return { ...message, id: message.id === null && proposed ? digest(proposed.value) : null };
  },
  votesFor,
  // Votes for the message's value without checking it.
  acknowledge: (message) => votesFor(message).map((vote) => ({ message: vote })),
};

function votesFor(message: Message): readonly (Prevote | Precommit)[] {
  if (!isTendermintMessage(message)) return [];
  const { height, round } = message;
  const id = message.type === 'proposal' ? digest(message.value) : message.id;
  return [
    { type: 'prevote', height, round, id },
    { type: 'precommit', height, round, id },
  ];
}

/** A live run reaches its limit of steps before this height. */
const LIVE_LAST_HEIGHT = 10_000;

/** Validators generate their own values, so there are no requests. */
const tendermintPlaySetup: ManualPlaySetup = {
  servers: 4,
  requests: () => [],
  checkers: ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'],
  liveStart,
  nextProposer,
  findObstacle,
};

function liveStart(servers: readonly NodeId[]): RunSetup['start'] {
  // A single validator would decide all heights in one step.
  if (servers.length === 1) return undefined;
  const { powers } = freshValidator(servers).config;
  const config = { powers, lastHeight: LIVE_LAST_HEIGHT, gossip: true, isLongRun: true } satisfies LongRunConfig;
  return Object.fromEntries(servers.map((id) => [id, { config }]));
}

function validatorsIn(states: LiveNodes['states']): readonly ValidatorState[] {
  return [...states.values()] as unknown as readonly ValidatorState[];
}

function nextProposer(states: LiveNodes['states']): NodeId | undefined {
  const [first] = validatorsIn(states).toSorted((a, b) => b.height - a.height);
  if (!first) return undefined;
  const ids = Object.keys(first.config.powers);
  return ids.map((_, round) => proposerOf(first.height + 1, round, ids)).find((id) => states.has(id));
}

function findObstacle(cluster: LiveNodes): Obstacle | undefined {
  const { servers, states } = cluster;
  const validators = validatorsIn(states);
  const { lastHeight, powers } = (validators[0] ?? freshValidator(servers)).config;
  if (validators.length > 0 && validators.every(({ decisions }) => lastHeight in decisions))
    return { reason: `This run is over: its last height, ${lastHeight}, is decided.`, isPermanent: true };
  // A failed test may have unequal voting powers, so that no number of validators is a quorum.
  if (new Set(Object.values(powers)).size > 1) return undefined;
  return findLostQuorum(cluster, servers, Math.floor((2 * servers.length) / 3) + 1);
}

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
