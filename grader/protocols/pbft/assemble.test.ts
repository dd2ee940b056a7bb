import { describe, expect, test } from 'vitest';
import * as pbft from '../../../solutions/task-17-pbft/pbft.ts';
import { wrapByzantine } from '../../harness/adversary/byzantine-wrapper.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { pbftFactory } from './factory.ts';
import { messagesForA, messagesForB, requestA, requestB } from '../../testing/harness/pbft-trace-builder.ts';
import { invoke, invokes, put, signedBy } from './script.ts';
import { say, wait } from '../../harness/suite/scenarios/script.ts';
import { transcriptOf } from '../../explain/transcript/transcript.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import type { Message } from '../../harness/node/node.ts';
import { forgedResult, pbftForgeries } from './forgeries.ts';
import { applyMachineOp } from './machine.ts';
import { isPbftMessage } from './messages.ts';
import { configFor } from './state.ts';
import '../index.ts';

const checkers = checkersNamed(['UNFORGED', 'NO-EQUIV', 'PREP-AGREE', 'BFT-AGREE', 'EXECUTION', 'BFT-RESULT']);

function run(overrides: Partial<Scenario>, part: object = {}): Promise<Run> {
  const program = pbftFactory.programOf({ pbft: { ...pbft, ...part } });
  return runScenario({
    scenario: {
      name: 'PBFT',
      servers: 4,
      clients: 2,
      script: [
        { do: 'ask', node: 'C1', message: invoke(put('x', 1)) },
        { do: 'wait', ms: 300 },
      ],
      settleWithinMs: 5000,
      mustAnswer: true,
      ...overrides,
    },
    seed: 1,
    protocol: pbftFactory.view,
    checkers,
    open: (init) =>
      openLive(init.adversary ? wrapByzantine(program, init.adversary, pbftFactory.shell ?? {}) : program, init, []),
  });
}

describe('assemblePbft', () => {
  test('serves clients and describes the run in the transcript', async () => {
    const { broken, error, trace } = await run({ adversaries: { S4: { do: 'silent' } } });
    expect([broken, error]).toEqual([undefined, undefined]);
    const text = transcriptOf(trace.events)
      .flatMap(({ text, more }) => [text, ...more])
      .join('\n');
    expect(text).toContain('S4 is faulty: it sends nothing');
    expect(text).toContain('S1 sends pre-prepare(view 0, seq 1, ');
    expect(text).toMatch(/S2 ──prepare\(view 0, seq 1, [0-9a-f]{6}\) by S2──▶ S3/);
    expect(text).toContain("S2 executes put x 1 as seq 1 (C1's request 1; old value null)");
    expect(text).toContain('C1 finishes put x 1: result null');
    expect(reachOf(trace.events)).toMatchObject({ 'faulty: silent': 1, 'requests carried out': 3 });
  });

  test('a client retries with all replicas when it gets no reply', async () => {
    const receivers: string[] = [];
    const onRequest = (_state: unknown, _message: unknown, { id }: { id: string }): void => void receivers.push(id);
    const { broken } = await run({ settleWithinMs: 900 }, { onRequest });
    expect(broken?.rule.id).toBe('LIVE');
    expect([...new Set(receivers)].sort()).toEqual(['S1', 'S2', 'S3', 'S4']);
  });

  test('drops malformed messages before they reach a handler', async () => {
    const malformed: readonly object[] = [
      {},
      { type: 'prepare' },
      { ...messagesForA.prepare('S4'), seq: 'one' },
      { ...messagesForA.prePrepare('S4'), request: null },
      { ...messagesForA.prePrepare('S4'), request: { type: 'request' } },
      { type: 'toString' },
      { ...messagesForA.commit('S4'), signer: 3 },
    ];
    for (const message of malformed) expect(isPbftMessage(message)).toBe(false);
    for (const message of [requestA, messagesForA.prePrepare(), messagesForA.prepare('S2'), messagesForA.commit('S2')])
      expect(isPbftMessage(message)).toBe(true);
    const script = malformed.map(
      (message) => ({ do: 'inject', from: 'S4', to: 'S2', message: message as Message }) as const,
    );
    const { error, broken } = await run({ adversaries: { S4: { do: 'puppet' } }, script });
    expect([error, broken]).toEqual([undefined, undefined]);
  });

  test('uses quorums of 2f + 1, or the smallest safe size when n is not 3f + 1', () => {
    expect([4, 7, 10].map(configFor)).toEqual([
      { n: 4, f: 1, quorum: 3 },
      { n: 7, f: 2, quorum: 5 },
      { n: 10, f: 3, quorum: 7 },
    ]);
    expect([5, 6].map((n) => configFor(n).quorum)).toEqual([4, 4]);
  });
});

describe('the state machine', () => {
  test('returns the previous value and ignores invalid operations', () => {
    const machine = {};
    expect(
      [
        put('x', 1),
        put('x', 2),
        { type: 'get', key: 'x' },
        { type: 'get', key: '__proto__' },
        put('__proto__', 3),
        { type: 'get', key: '__proto__' },
      ].map((op) => applyMachineOp(machine, op)),
    ).toEqual([null, 1, 2, null, null, 3]);
    expect(
      [null, 7, 'put', { type: 'add', key: 'x' }, { type: 'put' }].map((op) => applyMachineOp(machine, op)),
    ).toEqual([null, null, null, null, null]);
  });
});

describe('forged PBFT messages', () => {
  test('are well formed and contain only requests signed by clients', () => {
    expect(pbftForgeries.contradict?.(messagesForA.prePrepare(), [requestA])).toBeUndefined();
    expect(pbftForgeries.contradict?.(messagesForA.prePrepare(), [requestA, requestB])).toMatchObject({
      type: 'pre-prepare',
      seq: 1,
      digest: messagesForB.digest,
      request: requestB,
    });
    expect(pbftForgeries.contradict?.(messagesForA.prepare('S4'), [])).toMatchObject({
      type: 'prepare',
      seq: 1,
      replica: 'S4',
    });
    expect((pbftForgeries.contradict?.(messagesForA.prepare('S4'), []) as { digest?: string }).digest).not.toBe(
      messagesForA.digest,
    );
    expect(pbftForgeries.votesFor?.(messagesForA.prePrepare(), 'S4')).toMatchObject([
      { type: 'prepare', digest: messagesForA.digest, replica: 'S4' },
      { type: 'commit' },
    ]);
    expect(pbftForgeries.acknowledge?.(requestA, 'S4')).toMatchObject([
      { to: 'C1', message: { type: 'reply', result: forgedResult, replica: 'S4' } },
    ]);
    expect(pbftForgeries.inNameOf?.(messagesForA.commit('S4'), 'S2')).toMatchObject({ type: 'commit', replica: 'S2' });
    expect(pbftForgeries.inNameOf?.(requestA, 'S2')).toBeUndefined();
  });
});

describe('the reference', () => {
  test('serves a client with a single replica', async () => {
    const { broken, error } = await run({ servers: 1 });
    expect([broken, error]).toEqual([undefined, undefined]);
  });

  test.each(['constructor', '__proto__'])('tolerates votes for the digest %s', async (digest) => {
    const votes = ['prepare', 'commit'].map((type) => signedBy('S4', { type, view: 0, seq: 1, digest, replica: 'S4' }));
    const { broken, error } = await run({
      adversaries: { S4: { do: 'puppet' } },
      script: [...say('S4', ['S2'], ...votes), invokes('C1', put('x', 1)), wait(300)],
    });
    expect([broken, error]).toEqual([undefined, undefined]);
  });
});
