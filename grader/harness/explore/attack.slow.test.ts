import { describe, expect, test } from 'vitest';
import * as pbft from '../../../solutions/task-17-pbft/pbft.ts';
import { wrapByzantine } from '../adversary/byzantine-wrapper.ts';
import { checkersNamed } from '../protocol/registry.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import { openLive } from '../cluster/live-node.ts';
import { replay } from '../cluster/replay.ts';
import type { Signed } from '../node/signing.ts';
import type { PbftConfig, PbftState } from '../../protocols/pbft/state.ts';
import type { PbftContext, PbftPart } from '../../protocols/pbft/parts.ts';
import type { PrePrepare } from '../../protocols/pbft/messages.ts';
import { pbftFactory } from '../../protocols/pbft/factory.ts';
import { pbftMessages, forgeriesOf, requestOf } from '../../protocols/pbft/script.ts';
import { say } from '../suite/scenarios/script.ts';
import type { StateCopy } from '../trace/events.ts';
import { explore, type Exploration } from './explore.ts';
import type { Goal, Model } from './model.ts';
import '../../protocols/index.ts';

const [x, y] = [pbftMessages(requestOf('C1', 1)), pbftMessages(requestOf('C2', 1))];
const checkers = checkersNamed(['PREP-AGREE', 'BFT-AGREE']);
const agreement = checkersNamed(['BFT-AGREE']);

const nodeOpener = (part: Partial<PbftPart> = {}): OpenNode => {
  const program = pbftFactory.programOf({ pbft: { ...pbft, ...part } });
  return (init) =>
    openLive(init.adversary ? wrapByzantine(program, init.adversary, pbftFactory.shell ?? {}) : program, init, []);
};

const configured = (config: PbftConfig): Record<string, StateCopy> =>
  Object.fromEntries(Array.from({ length: config.n }, (_, i) => [`S${i + 1}`, { config }]));

const executes = (node: string): Goal => ({
  node,
  when: [{ field: 'lastExecuted', is: 1 }],
  otherwise: `${node} never executes`,
  rule: { id: 'LIVE', name: '', source: '' },
});

/** A model in which the primary S1 is Byzantine, S2 and S3 are correct, and S4 is down. */
function attackModel(overrides: Partial<Model> = {}): Model {
  const lies = forgeriesOf('S1', [x, y], { to: ['S2', 'S3'] });
  return {
    name: 'attacked',
    servers: 4,
    clients: 2,
    adversaries: { S1: { do: 'puppet' } },
    network: 'reordering',
    may: [],
    setup: [{ do: 'crash', node: 'S4' }],
    lies,
    goals: [executes('S2'), executes('S3')],
    statesMax: 200_000,
    ...overrides,
  };
}

const threeReplicas = (quorum: number): Partial<Model> => ({
  servers: 3,
  f: 1,
  setup: [],
  start: configured({ n: 3, f: 1, quorum }),
});

/** Replays the counterexample on real nodes and returns the id of the violated rule. */
async function replayCounterexample(
  model: Model,
  { found, graph }: Exploration,
  open: OpenNode,
  rules = checkers,
): Promise<string | undefined> {
  const { adversaries = {}, start = {} } = model;
  const run = await replay({
    schedule: found?.schedule ?? [],
    seed: 1,
    servers: graph.servers,
    clients: ['C1', 'C2'],
    adversaries,
    start,
    open,
    checkers: rules,
    atOnce: graph,
  });
  return run.broken?.rule.id;
}

describe('exploration with forged messages', () => {
  test('finds no attack on a quorum of three out of four, and reaches every goal', async () => {
    const found = await explore({ model: attackModel(), checkers, open: nodeOpener() });
    expect([found.verdict, found.missed]).toEqual(['complete', undefined]);
    // One view, one sequence number, two requests, four replicas.
    expect([found.states, found.depth]).toEqual([3632, 10]);
  });

  test('finds conflicting prepares and commits when the quorum is one too small', async () => {
    const model = attackModel({ start: configured({ n: 4, f: 1, quorum: 2 }) });
    const prepared = await explore({ model, checkers, open: nodeOpener() });
    expect(prepared).toMatchObject({ verdict: 'violated', found: { broken: { rule: { id: 'PREP-AGREE' } } } });
    expect(await replayCounterexample(model, prepared, nodeOpener())).toBe('PREP-AGREE');
    const committed = await explore({ model, checkers: agreement, open: nodeOpener() });
    expect(committed).toMatchObject({ verdict: 'violated', found: { broken: { rule: { id: 'BFT-AGREE' } } } });
    expect(await replayCounterexample(model, committed, nodeOpener(), agreement)).toBe('BFT-AGREE');
  });

  test('finds an attack on backups that accept a second pre-prepare', async () => {
    /** Discards the accepted pre-prepare the first time a conflicting one arrives. */
    const onPrePrepare = (state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void => {
      const slot = state.log['0/1'] as { accepted: PrePrepare | null } | undefined;
      if (slot?.accepted && slot.accepted.digest !== message.digest && !state.own['changed']) {
        state.own['changed'] = true;
        Object.assign(slot, { accepted: null, isPrepared: false });
      }
      pbft.onPrePrepare(state, message, ctx);
    };
    const open = nodeOpener({ onPrePrepare });
    const voted = forgeriesOf('S1', [x, y], { kinds: ['commit'] }).flatMap(({ from, message }) =>
      say(from, ['S2', 'S3'], message),
    );
    const model = attackModel({
      setup: [{ do: 'crash', node: 'S4' }, ...voted],
      lies: forgeriesOf('S1', [x, y], { to: ['S2', 'S3'], kinds: ['pre-prepare'] }),
    });
    expect(await explore({ model, checkers: agreement, open: nodeOpener() })).toMatchObject({ verdict: 'complete' });
    const found = await explore({ model, checkers: agreement, open });
    expect(found).toMatchObject({ verdict: 'violated', found: { broken: { rule: { id: 'BFT-AGREE' } } } });
    expect(await replayCounterexample(model, found, open, agreement)).toBe('BFT-AGREE');
  });

  test('breaks agreement among three replicas with a quorum of two, but not of three', async () => {
    const model = attackModel(threeReplicas(2));
    const split = await explore({ model, checkers: agreement, open: nodeOpener() });
    expect(split).toMatchObject({ verdict: 'violated' });
    expect(await replayCounterexample(model, split, nodeOpener(), agreement)).toBe('BFT-AGREE');
    const { verdict, missed } = await explore({
      model: attackModel(threeReplicas(3)),
      checkers: agreement,
      open: nodeOpener(),
    });
    expect([verdict, missed]).toEqual(['complete', undefined]);
    // However, a quorum of three stalls if the Byzantine replica doesn't vote.
    const silent = attackModel({
      ...threeReplicas(3),
      lies: forgeriesOf('S1', [x, y], { to: ['S2', 'S3'], kinds: ['pre-prepare'] }),
    });
    expect(await explore({ model: silent, checkers: agreement, open: nodeOpener() })).toMatchObject({
      verdict: 'complete',
      missed: { node: 'S2' },
    });
  });

  test('rejects forged messages from correct servers, and more than f adversaries', async () => {
    await expect(
      explore({ model: attackModel({ lies: forgeriesOf('S2', [x]) }), checkers, open: nodeOpener() }),
    ).rejects.toThrow("S2 can't send forged messages because it isn't an adversary.");
    await expect(explore({ model: attackModel({ servers: 3 }), checkers, open: nodeOpener() })).rejects.toThrow(
      'at most 0 of 3 servers may be faulty',
    );
  });
});
