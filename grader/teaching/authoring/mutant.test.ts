import { expect, test } from 'vitest';
import { applyMutant } from './mutant.ts';

const edit = (find: string, replace: string): { mistake: string; edits: { find: string; replace: string }[] } => ({
  mistake: 'X-WRONG',
  edits: [{ find, replace }],
});

test('replaces a snippet literally', async () => {
  expect(await applyMutant('if (a > b) go();', edit('a > b', '$& >= b'))).toEqual({ code: 'if ($& >= b) go();' });
});

test('reports a missing or ambiguous snippet, and an edit that changes nothing', async () => {
  expect(await applyMutant('if (a < b) go();', edit('a > b', 'x'))).toHaveProperty(
    'problem',
    expect.stringContaining('0 times'),
  );
  expect(await applyMutant('a > b; a > b;', edit('a > b', 'x'))).toHaveProperty(
    'problem',
    expect.stringContaining('2 times'),
  );
  expect(await applyMutant('a', edit('a', 'a'))).toHaveProperty('problem', expect.stringContaining('change nothing'));
});
