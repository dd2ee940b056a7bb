import { expect, test } from 'vitest';
import { parseComparison } from './comparison.ts';
import { searchComparisons } from './search-comparisons.ts';

const comparisons = [
  parseComparison(
    'raft-multi-paxos',
    '# Raft, Multi-Paxos\n\n| | Raft | Multi-Paxos |\n|---|---|---|\n| a | b | c |\n',
  ),
  parseComparison('raft-pbft', '# Crashes and lies\n\n| | Raft | PBFT |\n|---|---|---|\n| a | b | c |\n'),
];

function search(topic: string): readonly string[] | string {
  const found = searchComparisons(topic, comparisons);
  return typeof found === 'string' ? found : found.map(({ name }) => name);
}

test('finds comparisons by name, title or keyword', () => {
  expect(search('raft-pbft')).toEqual(['raft-pbft']);
  expect(search('raft multi paxos')).toEqual(['raft-multi-paxos']);
  expect(search('crashes and lies')).toEqual(['raft-pbft']);
  for (const word of ['vs.', 'versus', 'and']) expect(search(`raft ${word} paxos`)).toEqual(['raft-multi-paxos']);
  expect(search('lies')).toEqual(['raft-pbft']);
  expect(search('Raft')).toEqual(['raft-multi-paxos', 'raft-pbft']);
});

test('suggests the closest match for a mistyped topic', () => {
  expect(search('pbtf')).toBe('There is no comparison about `pbtf`. Did you mean `pbft`?');
  expect(search('raft-multi-paxxos')).toContain('Did you mean `raft-multi-paxos`?');
  expect(search('viewstamped')).toContain('lists them all');
});
