import { expect, test } from 'vitest';
import { watchMachineLoad } from './machine-load.ts';

test.each([
  ['both processors work', [0, 50], true],
  ['one is idle', [0, 1000], false],
  ['the system lists none', [], false],
])('judges only the time since the call when %s', (_name, idleMs, isBusy) => {
  let seconds = 0;
  const wasBusy = watchMachineLoad(() =>
    idleMs.map((ms) => ({ times: { idle: 1e6 + seconds * ms, user: seconds * (1000 - ms), nice: 0, sys: 0, irq: 0 } })),
  );
  seconds++;
  expect(wasBusy()).toBe(isBusy);
});
