import { multiPaxosCheckerNames } from './rules.ts';
import { describe, expect, test } from 'vitest';
import { multiPaxosParts } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
import { sampleSize } from '../../testing/sample.ts';
import { multiPaxosView } from './view.ts';
import type { ProtocolView, Scenario, ScriptStep } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import type { NodeProgram } from '../../harness/node/node.ts';
import { assembleMultiPaxos } from './assemble.ts';
import type { ReplicaPart } from './parts.ts';
import type { ReplicaState } from './state.ts';
import '../index.ts';

const checkers = checkersNamed(multiPaxosCheckerNames);

/** Simulates three reference replicas. `replica` overrides individual handlers. */
function run(scenario: Partial<Scenario>, replica: Partial<ReplicaPart> = {}, seed = 1): Promise<Run> {
  const program = assembleMultiPaxos({ ...multiPaxosParts, replica: { ...multiPaxosParts.replica, ...replica } });
  return runScenario({
    scenario: { name: 'a test', servers: 3, ...scenario },
    seed,
    open: openWith(program as NodeProgram<object>),
    protocol: multiPaxosView as unknown as ProtocolView,
    checkers,
  });
}

const manualElections: Partial<Scenario> = { manualTimers: ['election'] };
const wait: ScriptStep = { do: 'wait', ms: 60 };
const elect = (node: string): ScriptStep => ({ do: 'timeout', node, timer: 'election' });
const put = (key: string, seq: number): unknown => ({ command: { op: 'put', key, value: seq, clientId: 'c', seq } });
const clientRequest = (node: string, message: unknown): ScriptStep => ({ do: 'ask', node, message });

const answers = ({ trace }: Run): unknown[] =>
  trace.events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'answer' ? [[event.node, event.departure.reply]] : [],
  );
const countSent = ({ trace }: Run, type: string): number =>
  trace.events.filter(
    (event) => event.kind === 'leave' && event.departure.kind === 'send' && event.departure.message.type === type,
  ).length;
const finalState = ({ trace }: Run, node: string): ReplicaState =>
  trace.events
    .flatMap((event) => (event.kind === 'step' && event.node === node ? [event.after as unknown as ReplicaState] : []))
    .at(-1) as ReplicaState;

describe('a Multi-Paxos replica', () => {
  test('runs phase 1 once for any number of commands', async () => {
    const result = await run({
      ...manualElections,
      script: [elect('S1'), wait, clientRequest('S1', put('a', 1)), wait, clientRequest('S1', put('b', 2)), wait, wait],
    });
    expect([result.broken, countSent(result, 'prepare'), finalState(result, 'S1').nextSlot]).toEqual([undefined, 2, 3]);
    expect(answers(result)).toEqual([
      ['S1', { ok: true, value: null }],
      ['S1', { ok: true, value: null }],
    ]);
    expect(['S1', 'S2', 'S3'].map((node) => finalState(result, node).lastApplied)).toEqual([2, 2, 2]);
  });

  test('redirects clients to the leader, and answers pending requests with "unknown" when deposed', async () => {
    const script = [
      elect('S1'),
      wait,
      clientRequest('S2', put('a', 1)),
      { do: 'isolate', node: 'S1', way: 'both' },
      clientRequest('S1', put('b', 2)),
      elect('S2'),
      wait,
      { do: 'heal' },
      wait,
      wait,
    ] as const;
    const result = await run({ ...manualElections, script });
    expect(answers(result)).toEqual([
      ['S2', { ok: false, error: 'not-leader', leaderId: 'S1' }],
      ['S1', { ok: false, error: 'unknown' }],
    ]);
    expect([
      finalState(result, 'S1').role,
      finalState(result, 'S1').leaderId,
      finalState(result, 'S1').waiting,
    ]).toEqual(['follower', 'S2', []]);
  });

  test('catches up after a partition or a restart', async () => {
    const script = [
      elect('S1'),
      wait,
      { do: 'isolate', node: 'S3', way: 'both' },
      clientRequest('S1', put('a', 1)),
      wait,
      { do: 'heal' },
      { do: 'crash', node: 'S2' },
      { do: 'restart', node: 'S2' },
      wait,
      wait,
      wait,
    ] as const;
    const result = await run({ ...manualElections, script });
    expect(['S2', 'S3'].map((node) => finalState(result, node).lastApplied)).toEqual([1, 1]);
  });

  test('supports async handlers', async () => {
    const { replica } = multiPaxosParts;
    const makeAsync =
      (name: keyof ReplicaPart) =>
      async (...handlerArgs: readonly unknown[]): Promise<unknown> => {
        await Promise.resolve();
        return (replica[name] as (...args: readonly unknown[]) => unknown)(...handlerArgs);
      };
    const names = [
      'startPrepare',
      'onPrepare',
      'onPromise',
      'propose',
      'onAccept',
      'onAccepted',
      'onDecide',
      'onBallot',
      'onHeartbeat',
    ] as const;
    const result = await run(
      { settleWithinMs: 5000 },
      Object.fromEntries(names.map((name) => [name, makeAsync(name)])) as unknown as Partial<ReplicaPart>,
    );
    expect(result.broken).toBeUndefined();
  });

  test.each([3, 5])('keeps the invariants under random faults with %i servers', async (servers) => {
    for (let seed = 1; seed <= sampleSize(20); seed++) {
      const faultyScenario: Partial<Scenario> = {
        servers,
        network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 300 },
        faults: {
          kinds: ['crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'slow-disk'],
          episodes: 6,
          forMs: 3000,
        },
        workload: {
          everyMs: 40,
          command: (count) => ({
            command: {
              op: 'cas',
              key: 'x',
              expected: count >> 2,
              value: (count >> 2) + 1,
              clientId: `c${count % 2}`,
              seq: count >> 2,
            },
          }),
        },
        settleWithinMs: 5000,
        mustAnswer: true,
      };
      const { broken } = await run(faultyScenario, {}, seed);
      expect(broken, `seed ${seed}`).toBeUndefined();
    }
  });
});
