import { describe, expect, test } from 'vitest';
import { EditTracker, PERIOD_MS, type EarlierText } from './edit-tracker.ts';

const LINES = Array.from({ length: 30 }, (_, i) => `const value${i} = compute(state, ${i});`);
const FILE = LINES.join('\n');

/** Returns what is kept when `FILE` goes through these texts. */
function keptDuring(texts: readonly string[], msPerEdit = 0): readonly EarlierText[] {
  const tracker = new EditTracker(FILE, 0);
  return texts.flatMap((text, i) => tracker.edit(text, (i + 1) * msPerEdit));
}

function backspaces(text: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => text.slice(0, -1 - i));
}

const beforeDeletion = (text: string): EarlierText => ({ text, reason: 'deletion' });

describe('keeps the text before', () => {
  test.each([
    ['select all and a key', 'x'],
    ['pasting a longer text over it', FILE.toUpperCase().repeat(2)],
    ['cutting four lines', LINES.toSpliced(10, 4).join('\n')],
  ])('%s', (_, text) => expect(keptDuring([text])).toEqual([beforeDeletion(FILE)]));

  test('holding Backspace, once', () => {
    expect(keptDuring(backspaces(FILE, FILE.length))).toEqual([beforeDeletion(FILE)]);
  });

  test('small deletions with typing between them', () => {
    const texts = [1, 2, 3].flatMap((count) => [LINES.slice(count).join('\n'), `x${LINES.slice(count).join('\n')}`]);
    expect(keptDuring(texts)).toContainEqual(beforeDeletion(FILE));
  });

  test('a second deletion, with what was typed since the first', () => {
    const retyped = `${FILE.slice(0, -200)}fix()`;
    const kept = keptDuring([...backspaces(FILE, 200), retyped, ...backspaces(retyped, 200)]);
    expect(kept).toEqual([beforeDeletion(FILE), beforeDeletion(retyped)]);
  });

  test('holding Backspace after a small correction, with the correction', () => {
    const corrected = `${FILE.slice(0, -30)}fix()`;
    const kept = keptDuring([FILE.slice(0, -30), corrected, ...backspaces(corrected, 500)]);
    expect(kept).toEqual([beforeDeletion(FILE), beforeDeletion(corrected)]);
  });

  test('a short file is emptied', () => {
    const text = 'export const quorum = () => 3;';
    expect(new EditTracker(text, 0).edit('', 0)).toEqual([beforeDeletion(text)]);
  });
});

test.each([
  ['corrected typos', Array.from({ length: 400 }, (_, i) => FILE + 'a'.repeat(i >> 1) + (i % 2 ? '' : 'typo'))],
  ['indenting', [LINES.map((line) => `    ${line}`).join('\n'), FILE]],
  ['commenting out', [LINES.map((line) => `// ${line}`).join('\n')]],
  ['moving lines', [[...LINES.slice(10), ...LINES.slice(0, 10)].join('\n')]],
])('keeps nothing for %s', (_, texts) => expect(keptDuring(texts)).toEqual([]));

test('keeps a text in each period of typing', () => {
  const texts = ['a', 'ab', 'abc', 'abcd', 'abcde'].map((typed) => FILE + typed);
  expect(keptDuring(texts, PERIOD_MS / 2)).toEqual([
    { text: `${FILE}a`, reason: 'periodic' },
    { text: `${FILE}abc`, reason: 'periodic' },
  ]);
});
