import { expect, test, vi } from 'vitest';
import { fakeTask } from '../../../testing/fake-task.ts';
import type { Job } from '../job.ts';
import type { ChildExit, SuiteProcess } from '../backend.ts';
import { createLedger } from './ledger.ts';
import { defaultLimits } from '../limits.ts';
import { startRound } from './round.ts';

test('stop ends a replacement child, and starts no other', async () => {
  const exits: ((kind: ChildExit['kind']) => void)[] = [];
  const launch = (): SuiteProcess => {
    const index = exits.length;
    const ended = new Promise<ChildExit>((resolve) => exits.push((kind) => resolve({ kind, output: '' })));
    return {
      pid: undefined,
      run: vi.fn(),
      preload: vi.fn(),
      warmUp: vi.fn(),
      start: vi.fn(),
      reply: vi.fn(),
      stop: () => exits[index]?.('stopped'),
      ended,
    };
  };
  const task = fakeTask('task-01-one', { tests: [{ name: 'works', suite: 'unit', points: 1, source: '' }] });
  const ledger = createLedger(0, task.id, task.manifest, defaultLimits);
  const round = startRound({ units: [{ index: 0, task, ledger }], children: 1, launch });
  const job: Job = { folder: '', options: { seeds: 1, firstSeed: 1 }, references: {}, units: [] };
  exits[0]?.('crashed');
  await round.preload(job);
  const running = round.run(job, {});
  await expect.poll(() => exits.length).toBe(2);
  await round.stop();
  expect(await running).toBeNull();
  expect(exits).toHaveLength(2);
});
