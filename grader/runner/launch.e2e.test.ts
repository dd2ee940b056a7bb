import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { launchChild } from './launch.ts';
import { defaultLimits } from './limits.ts';

test('a dozen children at once, as on a large machine, bring no warning and leave no listener behind', async () => {
  const folder = scratchFolder();
  const file = join(folder, 'child.mjs');
  writeFileSync(file, '');
  const warnings: string[] = [];
  const hear = ({ message }: Error): void => void warnings.push(message);
  process.on('warning', hear);
  onTestFinished(() => void process.off('warning', hear));
  const listeners = process.listenerCount('exit');

  await Promise.all(
    Array.from(
      { length: 12 },
      () => launchChild({ file, folder, limits: defaultLimits, onLine: () => undefined }).ended,
    ),
  );
  expect(warnings).toEqual([]);
  expect(process.listenerCount('exit')).toBe(listeners);
});
