import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { classifyMutations, findStaleExemptions, tallyMutations } from './exemptions.ts';

const survivor = { design: 'reference', line: 3, in: 'last', at: 'return a > b;', change: 'a > b → a >= b' };

test('splits survivors into exempt ones and gaps, and reports stale exemptions', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'solutions/task-01-t'), { recursive: true });
  const exemptions = [
    { in: 'first', why: 'never asked' },
    { at: 'return a > b;', change: 'a > b → a >= b', why: 'never equal' },
    { at: 'gone', why: 'old' },
  ];
  writeFileSync(join(root, 'solutions/task-01-t/equivalent-mutations.json'), JSON.stringify(exemptions));
  const other = { ...survivor, change: 'a > b → true' };
  const survivors = [survivor, other, { ...other, in: 'first' }];
  const { exempt, unexplained } = classifyMutations(root, 'task-01-t', { killed: [], survivors });
  expect(exempt.map(({ why }) => why)).toEqual(['never equal', 'never asked']);
  expect(unexplained).toEqual([other]);
  expect(findStaleExemptions(root, 'task-01-t', survivors)).toEqual([{ at: 'gone', why: 'old' }]);
  // A mutation that is harmless in one design may be a bug in another.
  writeFileSync(
    join(root, 'solutions/task-01-t/equivalent-mutations.json'),
    JSON.stringify([{ design: 'reference', change: survivor.change, why: 'never equal' }]),
  );
  expect(
    classifyMutations(root, 'task-01-t', { killed: [], survivors: [survivor, { ...survivor, design: 'sorted' }] })
      .unexplained,
  ).toEqual([{ ...survivor, design: 'sorted' }]);
  expect(classifyMutations(root, 'task-02-t', { killed: [], survivors: [survivor] }).unexplained).toEqual([survivor]);
});

test('disputes a killed mutation only if an exemption names that exact edit', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'solutions/task-01-t'), { recursive: true });
  const exemptions = [
    { in: 'last', why: 'about what survives here' },
    { design: 'reference', change: survivor.change, why: 'never equal' },
  ];
  writeFileSync(join(root, 'solutions/task-01-t/equivalent-mutations.json'), JSON.stringify(exemptions));
  const killed = [survivor, { ...survivor, design: 'sorted' }, { ...survivor, change: 'a > b → true' }];
  expect(classifyMutations(root, 'task-01-t', { killed, survivors: [] })).toEqual({
    exempt: [],
    unexplained: [],
    disputed: [{ ...survivor, why: 'never equal' }],
  });
});

test('explains a known bug without exempting it', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'solutions/task-01-t'), { recursive: true });
  const entry = { change: survivor.change, why: 'No test has equal values.', isBug: true };
  writeFileSync(join(root, 'solutions/task-01-t/equivalent-mutations.json'), JSON.stringify([entry]));
  const { counts, findings } = tallyMutations(root, 'task-01-t', { killed: [], survivors: [survivor] });
  expect(counts).toEqual({ killed: 0, exempt: 0, unexplained: 1 });
  expect(findings.join()).toContain('is a bug that the tests miss. No test has equal values.');
});
