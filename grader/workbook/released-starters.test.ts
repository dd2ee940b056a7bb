import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readReleasedStarters } from '../testing/released-starters.ts';
import { discover } from './discover.ts';
import { inspectSource } from './inspect-source.ts';
import { isReleasedStarter } from './released-starters.ts';

const root = join(import.meta.dirname, '../..');
const released = await readReleasedStarters(root, (await discover(root)).tasks);

test.each(Object.entries(released))('recognizes the released starters of %s', (_, starters) => {
  for (const starter of starters) {
    expect(isReleasedStarter(starter)).toBe(true);
    expect(isReleasedStarter(`\uFEFF${starter.replaceAll('\n', '\r\n')}`)).toBe(true);
    expect(isReleasedStarter(`${starter}// My notes.\n`)).toBe(false);
    // Class grading goes by the syntax tree.
    expect(inspectSource(starter).isStarter).toBe(true);
  }
});
