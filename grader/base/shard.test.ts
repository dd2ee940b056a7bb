import { expect, test } from 'vitest';
import { parseShard } from './shard.ts';

test('parses the first and the last shard', () => {
  expect(['1/4', '4/4'].map(parseShard)).toEqual([
    { index: 1, of: 4 },
    { index: 4, of: 4 },
  ]);
});

test.each(['0/4', '5/4', '1', '1/0', '-1/4', '1/99999'])('refuses the shard %s', (text) => {
  expect(() => parseShard(text)).toThrow(`such as --shard 2/4, not \`${text}\`.`);
});
