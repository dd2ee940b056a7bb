import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { readMergeBase } from './merge-base.ts';

const overrides = [{ kind: 'chosen file', name: 'ada', value: { submission: 'ada' } }];
const states = [{ 'the deadline': 'a hash' }];

test.each([
  ['no record', undefined, undefined, { overrides: [], states: [] }],
  ['overrides in class.json', overrides, undefined, { overrides, states: [] }],
  ['a list of states', undefined, states, { overrides: [], states }],
  ['both earlier records', overrides, states, { overrides, states }],
  ['the current format, which takes precedence', overrides, { overrides: [], states }, { overrides: [], states }],
  ['a damaged file', undefined, { states: 1 }, { overrides: [], states: [] }],
])('reads a folder with %s', async (_name, copiedOverrides, file, expected) => {
  const out = scratchFolder();
  const settings = {
    format: 'the-consensus/class',
    version: 1,
    firstSeed: 1,
    seeds: null,
    tasks: [],
    submissions: [],
    copiedOverrides,
  };
  writeFileSync(join(out, 'class.json'), JSON.stringify(settings));
  if (file) writeFileSync(join(out, 'merge-bases.json'), JSON.stringify(file));
  expect(await readMergeBase(out)).toEqual(expected);
});
