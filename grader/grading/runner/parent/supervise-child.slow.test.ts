import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { superviseChild } from './supervise-child.ts';
import { defaultLimits } from '../limits.ts';

test('twelve concurrent children cause no warning and leak no exit listener', async () => {
  const folder = scratchFolder();
  const file = join(folder, 'child.mjs');
  writeFileSync(file, '');
  const warnings: string[] = [];
  const onWarning = ({ message }: Error): void => void warnings.push(message);
  process.on('warning', onWarning);
  onTestFinished(() => void process.off('warning', onWarning));
  const listeners = process.listenerCount('exit');

  await Promise.all(
    Array.from(
      { length: 12 },
      () => superviseChild({ file, folder, limits: defaultLimits, onLine: () => undefined }).ended,
    ),
  );
  expect(warnings).toEqual([]);
  expect(process.listenerCount('exit')).toBe(listeners);
});
