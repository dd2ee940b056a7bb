import { expect, test } from 'vitest';
import { deriveCheckpoints } from './load-checkpoints.ts';

const reference = `// Reference solution, with the answer.

import type { Index, Term } from '#harness';

export function first(index: Index): Index {
  // The answer.
  if (isLate(index)) return 0;
  return index;
}

/** Only step 3 needs it. */
const isLate = (index: Index): boolean => index > LIMIT;

const LIMIT: Term = 7;

export const log = {
  second(): number {
    return 2;
  },
};
`;
const manifest = {
  exports: ['first', 'log.second'],
  steps: ['first', 'log.second', 'first'].map((name) => ({ title: name, functions: [name] })),
};
const derive = (source: string, find: string, step = 2) =>
  deriveCheckpoints(source, manifest, { checkpoints: [{ step, edits: [{ find, replace: '' }] }] }, 'plan.ts');

test.each(['\n', '\r\n'])('a checkpoint has nothing of the later steps, with the line end %j', async (end) => {
  const sources = await derive(reference.replaceAll('\n', end), 'if (isLate(index)) return 0;');
  expect(sources[1]).toBe(`import { notWritten } from '#harness';
import type { Index } from '#harness';

export function first(index: Index): Index {
  return index;
}

export const log = {
  second(): number {
    return notWritten('log.second');
  },
};
`);
  expect(sources.map((source) => source.match(/notWritten\(/g)?.length ?? 0)).toEqual([2, 1, 0, 0]);
  expect(sources[3]).toBe(reference.slice(reference.indexOf('import')));
});

test('says where a plan does not fit', async () => {
  await expect(derive(reference, 'isEarly')).rejects.toThrow(/^plan.ts, step 2: .* 0 times: isEarly/);
  await expect(derive(reference, 'return 2;', 3)).rejects.toThrow('`step` must be below 3');
});
