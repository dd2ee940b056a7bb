import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { judgeChanges, staleReasons } from './judged.ts';

const survivor = { design: 'reference', line: 3, in: 'last', at: 'return a > b;', change: 'a > b → a >= b' };

test('a reason holds for what it names, a gap is whatever has none, and a reason for nothing is told', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'solutions/task-01-t'), { recursive: true });
  const reasons = [
    { in: 'first', why: 'never asked' },
    { at: 'return a > b;', change: 'a > b → a >= b', why: 'never equal' },
    { at: 'gone', why: 'old' },
  ];
  writeFileSync(join(root, 'solutions/task-01-t/survivors.json'), JSON.stringify(reasons));
  const other = { ...survivor, change: 'a > b → true' };
  const survivors = [survivor, other, { ...other, in: 'first' }];
  const { correct, gaps } = judgeChanges(root, 'task-01-t', { found: [], survivors });
  expect(correct.map(({ why }) => why)).toEqual(['never equal', 'never asked']);
  expect(gaps).toEqual([other]);
  expect(staleReasons(root, 'task-01-t', survivors)).toEqual([{ at: 'gone', why: 'old' }]);
  // What is right in one design may be wrong in another.
  writeFileSync(
    join(root, 'solutions/task-01-t/survivors.json'),
    JSON.stringify([{ design: 'reference', change: survivor.change, why: 'never equal' }]),
  );
  expect(
    judgeChanges(root, 'task-01-t', { found: [], survivors: [survivor, { ...survivor, design: 'sorted' }] }).gaps,
  ).toEqual([{ ...survivor, design: 'sorted' }]);
  expect(judgeChanges(root, 'task-02-t', { found: [], survivors: [survivor] }).gaps).toEqual([survivor]);
});

test('a change that fails is disputed where a reason calls just that change correct', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'solutions/task-01-t'), { recursive: true });
  const reasons = [
    { in: 'last', why: 'about what survives here' },
    { design: 'reference', change: survivor.change, why: 'never equal' },
  ];
  writeFileSync(join(root, 'solutions/task-01-t/survivors.json'), JSON.stringify(reasons));
  const found = [survivor, { ...survivor, design: 'sorted' }, { ...survivor, change: 'a > b → true' }];
  expect(judgeChanges(root, 'task-01-t', { found, survivors: [] })).toEqual({
    correct: [],
    gaps: [],
    disputed: [{ ...survivor, why: 'never equal' }],
  });
});
