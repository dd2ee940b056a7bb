import { describe, expect, test } from 'vitest';
import { smallCluster, type Step } from '../../testing/harness/small-cluster.ts';
import { InvariantError } from '../kernel/invariant.ts';
import type { PendingEvent } from './fleet-environment.ts';

type PendingWrite = Extract<PendingEvent, { kind: 'written' }>;

const writeTwice: Step = (_state, event, ctx) => {
  if (event.kind !== 'client') return;
  void ctx.persist();
  void ctx.persist();
  ctx.send('S2', { type: 'One' });
  ctx.send('S2', { type: 'Two' });
};

/** Returns a cluster in which S1's first write is due, but withheld. */
async function duringWrite() {
  const { cluster, emittedEffects } = smallCluster(writeTwice);
  const writes: PendingWrite[] = [];
  cluster.withhold((pending) => pending.kind === 'written' && writes.push(pending) > 0);
  cluster.fleet.ask('S1', 'go');
  await cluster.run(20);
  return { cluster, emittedEffects, host: cluster.fleet.node('S1'), write: writes[0] as PendingWrite };
}

function violation(expected: string): InvariantError {
  return new InvariantError(`Expected ${expected}.`);
}

describe('the simulator reports its own fault', () => {
  test('if an effect overtakes a write', async () => {
    const { host } = await duringWrite();
    expect(() => host.takeEffect()).toThrow(violation('effects to wait for the write before them'));
  });

  test('if effects change places', async () => {
    const { cluster, host, write } = await duringWrite();
    host.outbox.reverse();
    expect(() => cluster.fleet.handle(write)).toThrow(
      violation('effects to leave once each, in the order of the outbox'),
    );
  });

  test('if a write completes again during the next one', async () => {
    const { cluster, write } = await duringWrite();
    cluster.fleet.handle(write);
    await cluster.fleet.settle();
    expect(() => cluster.fleet.handle(write)).toThrow(violation('only the write in progress to complete'));
  });

  test('if a crashed node emits, completes a write or crashes again', async () => {
    const { cluster, host, write } = await duringWrite();
    cluster.fleet.crash('S1');
    expect(() => host.takeEffect()).toThrow(violation('a crashed node to emit nothing'));
    expect(() => host.finishWrite(write)).toThrow(
      violation('a write to complete only in the incarnation that began it'),
    );
    expect(() => host.crash()).toThrow(violation('only a node that is up to crash'));
  });

  test('if a running node restarts', async () => {
    const { host } = await duringWrite();
    expect(() => host.restart(host.held)).toThrow(violation('only a crashed node to restart, with no effects left'));
  });

  test('if a node crashes in the middle of an asynchronous step', async () => {
    const { cluster, host } = await duringWrite();
    const { held } = host;
    host.held = { ...held, step: async (input) => held.step(input), close: () => held.close() };
    cluster.fleet.ask('S1', 'go');
    cluster.fleet.crash('S1');
    await expect(cluster.fleet.settle()).rejects.toThrow(violation('a step to end in the incarnation that began it'));
  });
});

test("the effects behind a paused node's writes still leave", async () => {
  const { cluster, emittedEffects } = await duringWrite();
  cluster.fleet.pause('S1');
  cluster.withhold(undefined);
  await cluster.run(100);
  expect(emittedEffects('S1')).toEqual(['0 persist', '20 persist', '30 send One', '30 send Two']);
});

test('an event that is scheduled in the past happens now', async () => {
  const { cluster } = smallCluster(writeTwice);
  const times: number[] = [];
  await cluster.run(50);
  cluster.at(10, () => times.push(cluster.time));
  await cluster.run(100);
  expect(times).toEqual([50]);
});
