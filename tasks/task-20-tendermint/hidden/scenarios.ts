import { crash, restart, say, startWith, stepsWithin, tendermintRules, timersOf, timeUp, wait } from '#harness/suite';
import type { Scenario, ScriptStep, Simulated } from '#harness/suite';
import type { NodeId, Plain, Step, TendermintMessage, ValidatorState } from '#tasks/task-20-tendermint';
import { aInRound0, nil, type Message } from './calls.ts';

export const checkers = ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'] as const satisfies Simulated['checkers'];

export const { until } = stepsWithin(5000);

/** Waits for a timeout to fire. The limit is generous, because the solution chooses the timeout's duration. */
export const { until: untilTimeout } = stepsWithin(600_000);

/** Long enough for all in-flight messages to be delivered and handled. */
export const settle = wait(100);

export const untilLocked = (node: NodeId, round: number): ScriptStep =>
  until(
    [{ node, field: 'lockedRound', is: round }],
    `Three validators must prevote the proposal of round ${round}, and ${node} must then lock its value`,
    tendermintRules.locking,
  );

export const untilDecided = (node: NodeId, value: Plain): ScriptStep =>
  until(
    [{ node, field: 'decisions.1', is: value }],
    `${node} must decide ${JSON.stringify(value)}`,
    tendermintRules.deciding,
  );

/** Sends each message to `node` on behalf of its signer. */
export const deliver = (node: NodeId, ...messages: readonly Message[]): readonly ScriptStep[] =>
  messages.flatMap((message) => say(message.signer, [node], message));

/** Ends the round at `nodes` without a decision: the puppet precommits nil and the precommit timeout fires. */
export const endRoundAt = (puppet: NodeId, round: number, nodes: readonly NodeId[]): readonly ScriptStep[] => [
  ...say(puppet, nodes, nil(round).precommit(puppet)),
  settle,
  ...timeUp(nodes, 'precommit', round),
  settle,
];

export const crashAndRestart = (node: NodeId): readonly ScriptStep[] => [crash(node), settle, restart(node), settle];

/** Ends round 1 at S3, which is the proposer of round 2. */
export const enterRound2: readonly ScriptStep[] = [
  ...deliver('S3', ...['S1', 'S2', 'S4'].map(nil(1).precommit)),
  settle,
  ...timeUp(['S3'], 'precommit', 1),
  until(
    [{ node: 'S3', field: 'round', is: 2 }],
    'S3 must begin round 2 when its precommit timeout for round 1 expires',
    tendermintRules.waiting,
  ),
  settle,
];

/**
 * Returns steps in which `node` locks "A" in round 0, and `precommits` end that round without a decision. In round 1,
 * `node` receives no proposal and prevotes nil.
 */
export const lockAndEnterRound1 = (node: NodeId, precommits: readonly Message[]): readonly ScriptStep[] => [
  ...deliver(node, aInRound0.proposal('S1'), aInRound0.prevote('S1'), aInRound0.prevote('S2')),
  untilLocked(node, 0),
  ...deliver(node, ...precommits),
  settle,
  ...timeUp([node], 'precommit', 0),
  settle,
  ...timeUp([node], 'propose', 1),
];

/**
 * Builds a scenario of four validators in which only the script fires timeouts. `puppet` is Byzantine, and sends only
 * the script's messages. It is usually S2, the proposer of round 1.
 */
export const withOnePuppet = (
  puppet: NodeId,
  { script, ...fields }: Pick<Scenario, 'name' | 'situations'> & { readonly script: readonly ScriptStep[] },
): Scenario => ({
  ...fields,
  servers: 4,
  adversaries: { [puppet]: { do: 'puppet' } },
  manualTimers: timersOf(6),
  script: [...script, settle],
});

/** Builds a scenario in which the script controls every validator except `node`. */
export const amongPuppets = (
  node: NodeId,
  {
    powers,
    lastHeight = 1,
    ...overrides
  }: Pick<Scenario, 'name' | 'script' | 'manualTimers' | 'situations'> & {
    readonly powers?: readonly number[];
    readonly lastHeight?: number;
  },
): Scenario => ({
  servers: 4,
  f: 3,
  start: startWith(4, { lastHeight, ...(powers && { powers }) }),
  adversaries: Object.fromEntries(
    ['S1', 'S2', 'S3', 'S4'].flatMap((id) => (id === node ? [] : [[id, { do: 'puppet' } as const]])),
  ),
  ...overrides,
});

/** Returns the settings for deciding two heights on a network that reorders and duplicates messages. */
export const twoHeightCluster = (
  servers = 4,
  powers?: readonly number[],
): Pick<Scenario, 'servers' | 'start' | 'network'> => ({
  servers,
  start: startWith(servers, { lastHeight: 2, gossip: true, ...(powers && { powers }) }),
  network: { duplication: 0.1, late: 0.1, lateMsMax: 60 },
});

/** Requires the correct validators to decide every height once the faults end. */
export const mustComplete: Partial<Scenario> = { settleWithinMs: 30_000 };

type Adversaries = NonNullable<Scenario['adversaries']>;
type Behaviour = Adversaries[NodeId];

const behaviourDescriptions: Readonly<Record<Behaviour['do'], string>> = {
  'silent': 'is silent',
  'selective': 'sends to only one validator',
  'delay': 'is slow',
  'equivocate': 'equivocates',
  'forge-ack': 'forges acknowledgements',
  'double-vote': 'votes for every proposal',
  'impersonate': "votes under other validators' names",
  'bit-flip': 'flips a bit in every message',
  'replay': "replays its own and other validators' messages",
  'puppet': 'is controlled by an attacker',
};

/** Builds a scenario in which four validators must decide two heights, although `node` is Byzantine. */
export const withFaultyValidator = (node: NodeId, behaviour: Behaviour): Scenario => ({
  ...twoHeightCluster(),
  ...mustComplete,
  name: `four validators; ${node} ${behaviourDescriptions[behaviour.do]}`,
  adversaries: { [node]: behaviour },
});

/** Builds a scenario in which messages may be lost or delayed arbitrarily until the network stabilises. */
export const unstableNetwork = (name: string, overrides: Partial<Scenario>): Scenario => ({
  ...twoHeightCluster(),
  ...mustComplete,
  name,
  faults: { kinds: ['split', 'isolate', 'one-way', 'pause'], episodes: 4, forMs: 1500 },
  ...overrides,
});

/** A validator that sends nothing violates no invariant, so each exhaustive test also requires a decision here. */
export const fourCorrectValidators: Scenario = { name: 'four correct validators', servers: 4, settleWithinMs: 30_000 };

/** Part of a message. The functions below build the event patterns for a scenario's `situations`. */
type MessagePattern = Partial<TendermintMessage>;

export const sends = (node: NodeId, message: MessagePattern) => ({ node, departure: { message } });

export const receives = (node: NodeId, message: MessagePattern, before: Partial<ValidatorState> = {}) => ({
  node,
  event: { message },
  before,
});

export const receivesWhileWriting = (node: NodeId, message: MessagePattern) => ({
  ...receives(node, message),
  isWriting: true,
});

export const timerFires = (node: NodeId, step: Step, round: number) => ({
  node,
  event: { name: `${step} 1/${round}` },
});

export const crashes = (node: NodeId) => ({ node, kind: 'crash' });
