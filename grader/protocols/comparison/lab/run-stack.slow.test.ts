import { describe, expect, test } from 'vitest';
import { multiPaxosParts } from '../../../testing/harness/reference-parts.ts';
import { runAndObserve, specOf, stackOf } from '../../../testing/harness/stacks.ts';
import * as byRpc from '../../../../solutions/task-14-multi-paxos/accepted/asked-by-rpc.ts';
import * as byBatches from '../../../../solutions/task-14-multi-paxos/accepted/by-batches.ts';
import * as decided from '../../../../solutions/task-14-multi-paxos/accepted/decided-at-once.ts';
import * as sequential from '../../../../solutions/task-14-multi-paxos/accepted/one-at-a-time.ts';
import * as thrifty from '../../../../solutions/task-14-multi-paxos/accepted/thrifty.ts';
import * as byKinds from '../../../../solutions/task-15-raft-vs-multi-paxos/accepted/by-kinds.ts';
import * as onePass from '../../../../solutions/task-15-raft-vs-multi-paxos/accepted/one-pass.ts';
import * as slowDisks from '../../../../solutions/task-15-raft-vs-multi-paxos/accepted/slow-disks.ts';
import * as reference from '../../../../solutions/task-15-raft-vs-multi-paxos/comparison.ts';
import { stacks, type RunTrace } from '../lab.ts';
import type { ReplicaPart } from '../../multi-paxos/parts.ts';
import { recount } from './recount.ts';
import { runStack } from './run-stack.ts';

const replicas: Readonly<Record<string, ReplicaPart>> = {
  reference: multiPaxosParts.replica,
  byRpc,
  byBatches,
  decided,
  sequential,
  thrifty,
};

const range = (length: number): readonly number[] => Array.from({ length }, (_, i) => i + 1);

describe.each(stacks)('%s in the lab', (stack) => {
  test('returns equal traces for equal requests and different traces for different seeds', async () => {
    const [one, again, other] = [
      await runAndObserve({ stack }),
      await runAndObserve({ stack }),
      await runAndObserve({ stack, seed: 2 }),
    ];
    expect(again.trace).toEqual(one.trace);
    expect(other.trace.events).not.toEqual(one.trace.events);
  });

  test('runs both phases with the requested workload and faults', async () => {
    const { trace, change, steady } = await runAndObserve({
      stack,
      n: 5,
      workload: { entries: 4, everyMs: 50 },
      faults: { loss: 0, uncommitted: 6 },
      tuning: { batch: 3 },
    });
    const asked = (from: number, to: number): unknown[] =>
      trace.events.slice(from, to).filter(({ kind }) => kind === 'asked');
    expect([asked(steady.from, steady.to), asked(steady.to, change.from)].map(({ length }) => length)).toEqual([4, 6]);
    expect(asked(0, Infinity)[0]).toMatchObject({ entry: 1, commands: 3 });
    expect(trace.events.map(({ kind }) => kind).filter((kind) => kind === 'deafened' || kind === 'crashed')).toEqual([
      'deafened',
      'crashed',
    ]);
    expect(trace.events[change.to - 1]).toMatchObject({ kind: 'answered', entry: 11, ok: true });
    // The trace continues past the leader change, so a submission has to find where the change ends.
    expect(trace.events.length).toBeGreaterThan(change.to);
  });

  test('commits in about one round trip, with a message count linear in the cluster size', async () => {
    for (const n of [3, 5, 7]) {
      const { steady } = recount(await runAndObserve({ stack, n, workload: { entries: 12, everyMs: 70 } }));
      expect(steady.roundTripsToCommit).toBeGreaterThan(0.6);
      expect(steady.roundTripsToCommit).toBeLessThan(1.4);
      // One request and one reply per follower, repeated when a heartbeat resends an in-flight entry.
      expect(steady.messagesPerCommand / (n - 1)).toBeGreaterThanOrEqual(2);
      expect(steady.messagesPerCommand / (n - 1)).toBeLessThan(3.5);
    }
  });

  test('reflects batching, disk latency and timeout length in the metrics', async () => {
    const measureWith = async (tuning: object): Promise<ReturnType<typeof recount>> =>
      recount(await runAndObserve({ stack, n: 5, workload: { entries: 10, everyMs: 90 }, tuning }));
    const [usual, batched, slow, longTimeouts] = [
      await measureWith({}),
      await measureWith({ batch: 4 }),
      await measureWith({ writeMs: 30 }),
      await measureWith({ patience: 3 }),
    ];
    expect(batched.steady.messagesPerCommand).toBeLessThan(usual.steady.messagesPerCommand / 3);
    expect(slow.steady.roundTripsToCommit).toBeGreaterThan(usual.steady.roundTripsToCommit + 0.5);
    expect(longTimeouts.change.msToNewCommit).toBeGreaterThan(400);
    expect(longTimeouts.steady.heartbeatsPerCommand).toBeLessThan(usual.steady.heartbeatsPerCommand);
  });

  test('reports why a run made no progress', async () => {
    const spec = specOf({ stack });
    const initialState = { role: 'follower' };
    const stalled = await runStack(spec, () => ({
      born: initialState,
      durable: {},
      step: () => ({ effects: [], after: initialState, output: [] }),
      close: () => undefined,
    }));
    expect([stalled.trace, stalled.noProgressReason]).toEqual([undefined, 'no leader was elected']);
  });
});

test('only Multi-Paxos transfers entries in elections and gives them a new ballot', async () => {
  for (const seed of range(6)) {
    const request = { n: 5, faults: { loss: 0, uncommitted: 4 }, seed };
    const [raft, multiPaxos] = [
      recount(await runAndObserve({ stack: 'raft', ...request })),
      recount(await runAndObserve({ stack: 'multi-paxos', ...request })),
    ];
    expect(raft.change).toMatchObject({ uncommitted: 4, entriesInElections: 0, entriesRestamped: 0 });
    expect(multiPaxos.change).toMatchObject({ uncommitted: 4, entriesRestamped: 4 });
    expect(multiPaxos.change.entriesInElections).toBeGreaterThanOrEqual(4);
  }
});

describe("every design of task 15 agrees with the grader's measurements", () => {
  const measures = { reference, byKinds, onePass, slowDisks };
  const expectMeasures = (trace: RunTrace, expected: object): void => {
    for (const { measure } of Object.values(measures)) {
      const { steady, change } = measure(trace);
      expect(change).toEqual((expected as typeof steady & { change: unknown }).change);
      for (const [name, value] of Object.entries(steady))
        expect(value).toBeCloseTo((expected as { steady: Record<string, number> }).steady[name] ?? NaN, 9);
    }
  };

  test('across cluster sizes, faults and tunings', async () => {
    for (const seed of range(10)) {
      for (const stack of stacks) {
        const parsed = await runAndObserve({
          stack,
          n: 3 + (seed % 5),
          faults: { loss: 0.03 * (seed % 6), uncommitted: seed },
          tuning: { batch: 1 + (seed % 3), delayMs: 2 + seed, writeMs: 2 * seed },
          seed,
        });
        expectMeasures(parsed.trace, recount(parsed));
      }
    }
  });

  test.each(Object.keys(replicas))('with the replica %s', async (name) => {
    for (const seed of range(5)) {
      const parsed = await runAndObserve(
        { stack: 'multi-paxos', n: 5, faults: { loss: 0.08, uncommitted: 5 }, seed },
        replicas[name],
      );
      expectMeasures(parsed.trace, recount(parsed));
    }
  });
});

test('reports an exception in a replica as a code error', async () => {
  const spec = specOf({ stack: 'multi-paxos' });
  const startPrepare = (): never => {
    throw new TypeError('no');
  };
  const { run, trace } = await runStack(spec, stackOf('multi-paxos', { ...multiPaxosParts.replica, startPrepare }));
  expect([trace, run.error?.fault.summary]).toEqual([undefined, 'The code threw TypeError: no']);
});
