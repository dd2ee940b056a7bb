import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readReleasedStarters } from '../../testing/released-starters.ts';
import { inspectSource } from './inspect-source.ts';
import { isReleasedStarter, isShippedTask } from './released-starters.ts';

const root = join(import.meta.dirname, '../../..');
const released = readReleasedStarters(root);

test.each(Object.entries(released))('recognizes the released starters of %s', (id, starters) => {
  expect(isShippedTask(id)).toBe(true);
  for (const { text: starter } of starters) {
    expect(isReleasedStarter(starter)).toBe(true);
    expect(isReleasedStarter(`\uFEFF${starter.replaceAll('\n', '\r\n')}`)).toBe(true);
    expect(isReleasedStarter(`${starter}// My notes.\n`)).toBe(false);
    // Class grading goes by the syntax tree.
    expect(inspectSource(starter).isStarter).toBe(true);
  }
});
