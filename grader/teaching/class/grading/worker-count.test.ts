import { expect, onTestFinished, test, vi } from 'vitest';
import { countWorkers } from './worker-count.ts';

const GIB = 2 ** 30;

test.each([
  ['a container on a large host', 96, 512, 8 * GIB, 10],
  ['a tiny container', 96, 512, GIB / 4, 1],
  ['a machine with little memory', 16, 2, 2 ** 64, 2],
  ['a machine with enough memory', 8, 16, 0, 8],
])('the workers fit %s', (_, cores, machineGib, limit, workers) => {
  const spy = vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit);
  onTestFinished(() => spy.mockRestore());
  expect(countWorkers(cores, machineGib * GIB)).toBe(workers);
});
