import { expect, test } from 'vitest';
import * as replayedLog from '../../../solutions/task-20-tendermint/accepted/replayed-log.ts';
import * as reference from '../../../solutions/task-20-tendermint/tendermint.ts';
import { wrapByzantine } from '../../harness/adversary/byzantine-wrapper.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
import { say, wait } from '../../harness/suite/scenarios/script.ts';
import { signedBy } from '../pbft/script.ts';
import { assembleTendermint } from './assemble.ts';
import { tendermintFactory } from './factory.ts';
import type { TendermintPart } from './parts.ts';
import '../index.ts';

/** Returns the error or broken rule of a run, or undefined if every height is decided. */
async function findProblem(tendermint: TendermintPart, scenario: Omit<Scenario, 'name'>): Promise<unknown> {
  const program = assembleTendermint({ tendermint });
  const { view, shell = {} } = tendermintFactory;
  const { error, broken, exceeded } = await runScenario({
    scenario: { name: 'Tendermint', settleWithinMs: 5000, ...scenario },
    seed: 1,
    protocol: view,
    checkers: checkersNamed(['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE']),
    open: (init) => openLive(init.adversary ? wrapByzantine(program, init.adversary, shell) : program, init, []),
  });
  return error ?? broken ?? exceeded;
}

const withFaultyPrevote = (round: number, id: string | null): Omit<Scenario, 'name'> => ({
  servers: 4,
  adversaries: { S1: { do: 'puppet' } },
  script: [...say('S1', ['S2'], signedBy('S1', { type: 'prevote', height: 1, round, id })), wait(50)],
});

test.each(['constructor', '__proto__'])('the reference tolerates a vote for the id %s', async (id) => {
  expect(await findProblem(reference, withFaultyPrevote(0, id))).toBeUndefined();
});

test('the reference decides with a single validator', async () => {
  expect(await findProblem(reference, { servers: 1 })).toBeUndefined();
});

test('the replayed-log design tolerates a vote in a huge round', async () => {
  expect(await findProblem(replayedLog, withFaultyPrevote(2 ** 40, null))).toBeUndefined();
});
