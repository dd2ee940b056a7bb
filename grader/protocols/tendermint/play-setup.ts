import type { NodeId } from '../../harness/node/node.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import { proposerOf } from './accessors.ts';
import type { LongRunConfig } from './gossip.ts';
import { freshValidator, type ValidatorState } from './state.ts';

/** A live run reaches its limit of steps before this height. */
const LIVE_LAST_HEIGHT = 10_000;

/** Validators generate their own values, so there are no requests. */
export const tendermintPlaySetup: ManualPlaySetup = {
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
