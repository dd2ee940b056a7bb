import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { readPractice, saveQuizOutcome } from './practice-store.ts';
import {
  isPuzzleSuggested,
  mergePractice,
  withDiagnosedMistakes,
  withQuizOutcome,
  type PracticeRecords,
} from './weak-spots.ts';
import { steppedResult } from '../../testing/stepped-result.ts';

const outcome = { lesson: 'production', card: 'why', puzzle: 'split', isCorrect: false };
const diagnosed = [steppedResult('-', 'LIKELY', 'OTHER')];

/** Records a right (`+`) or wrong (`-`) answer each millisecond. */
function answered(marks: string, startMs = 0): PracticeRecords {
  return marks
    .split('')
    .reduce(
      (records, mark, i) => withQuizOutcome(records, { ...outcome, isCorrect: mark === '+' }, new Date(startMs + i)),
      {},
    );
}

test.each([
  ['', false],
  ['-', true],
  ['-+', false],
  ['+-', true],
  ['--+', true],
  ['------+++', false],
])('after the answers "%s", suggesting the puzzle is %s', (marks, expected) => {
  expect(isPuzzleSuggested(answered(marks), { name: 'split' })).toBe(expected);
  expect(isPuzzleSuggested(answered(marks), { name: 'other' })).toBe(false);
});

test('records only the most likely mistake, and only once', () => {
  const records = withDiagnosedMistakes({}, diagnosed, new Date(0));
  expect(
    ['LIKELY', 'OTHER', 'constructor'].filter((mistake) => isPuzzleSuggested(records, { name: '', mistake })),
  ).toEqual(['LIKELY']);
  expect(withDiagnosedMistakes(records, diagnosed, new Date(1))).toBe(records);
});

test('keeps the latest 300 answers of a lesson', () => {
  expect(answered(`++${'+-'.repeat(150)}`)).toEqual(answered('+-'.repeat(150), 2));
  expect(Object.values(answered('+-'.repeat(150)))[0]?.answers).toHaveLength(300);
});

test('merges two histories into the same one in either order, and only once', () => {
  const earlier = withDiagnosedMistakes(answered('--+-'), diagnosed, new Date(0));
  const later = withDiagnosedMistakes(answered('-+', 4), diagnosed, new Date(9));
  const merged = mergePractice(earlier, later);
  expect(merged).toEqual(withDiagnosedMistakes(answered('--+--+'), diagnosed, new Date(0)));
  expect(mergePractice(later, earlier)).toEqual(merged);
  expect(mergePractice(merged, earlier)).toEqual(merged);
});

test('keeps a damaged file as a backup', async () => {
  const root = scratchFolder();
  const damaged = '{"version":1,"tasks":{"a":{"answers":[],"mistakes":{"M":"never"},"forgotten":{}}}}';
  mkdirSync(join(root, '.grade'));
  writeFileSync(join(root, '.grade/practice.json'), damaged);
  expect(await saveQuizOutcome(root, outcome, new Date(0))).toContain('practice.json.bak');
  expect(readFileSync(join(root, '.grade/practice.json.bak'), 'utf8')).toBe(damaged);
  expect(await readPractice(root)).toEqual(answered('-'));
});

test('a mistake that the lesson asks for is no weakness', () => {
  const records = withDiagnosedMistakes({}, [steppedResult('+ + + -', 'TRAP')], new Date(0));
  expect(records['task-01-a']?.mistakes).toEqual({});
});

test('solving a task clears its mistakes, and keeps its quiz answers', () => {
  const quizzed = withQuizOutcome({}, { ...outcome, lesson: 'task-01-a' }, new Date(0));
  const faulty = withDiagnosedMistakes(quizzed, diagnosed, new Date(1));
  expect(withDiagnosedMistakes(faulty, [steppedResult('+ + . -')], new Date(2))).toBe(faulty);
  expect(withDiagnosedMistakes(faulty, [steppedResult('+ + + +')], new Date(2))).toEqual({
    'task-01-a': { ...quizzed['task-01-a'], named: { LIKELY: { step: 1 } } },
  });
});
