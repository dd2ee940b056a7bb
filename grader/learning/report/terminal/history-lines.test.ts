import { expect, test } from 'vitest';
import type { ShownOperation } from '../../../harness/checkers/linearizability/explain.ts';
import { historyLines } from './history-lines.ts';
import { historyView } from '../views/failure/history-view.ts';
import { plain } from './layout/paint.ts';
import { widthOf } from './layout/wrap.ts';

const operation = (
  client: string,
  call: string,
  result: string,
  invokedAt: number,
  returnedAt?: number,
  isWrong = false,
): ShownOperation => ({
  client,
  call,
  result,
  isTelling: result !== '' && result !== 'ok',
  invokedAt,
  invokedMs: 10 * invokedAt,
  ...(returnedAt !== undefined && { returnedAt, returnedMs: 10 * returnedAt }),
  isWrong,
});

const stale = {
  sentence: "C2's read of x can't be placed: it returned 1, and every order makes it 2.",
  claim: 'No order of these 3 explains them, with or without the 4 other operations on this key.',
  shown: [
    operation('C1', 'write x 1', 'ok', 1, 4),
    operation('C3', 'write x 2', 'ok', 3, 7),
    operation('C2', 'read x', '1', 9, 12, true),
  ],
};

const draw = (width: number, explanation: Parameters<typeof historyView>[0] = stale): readonly string[] =>
  historyLines(historyView(explanation), { width, paint: plain });

test('draws one lane per client, with concurrent operations overlapping', () => {
  expect(draw(100).slice(0, 4)).toEqual([
    'ms  10            40  90             120',
    'C1  ├──write x 1──┤',
    'C3    ├──write x 2──┤',
    'C2                    ┝━━read x → 1━━┥',
  ]);
});

test('prints the explanation below the timeline', () => {
  expect(draw(100).slice(-3)).toEqual(['', stale.sentence, stale.claim]);
});

test("draws an unfinished operation open-ended and moves the client's next one to a new row", () => {
  const lines = draw(100, {
    ...stale,
    shown: [
      operation('C1', 'write x 1', '', 1),
      operation('C1', 'write x 2', 'ok', 2, 5),
      operation('C2', 'read x', '3', 3, 6, true),
    ],
  });
  expect(lines[1]).toMatch(/^C1 {2}├─+write x 1─+╌╌╌$/);
  expect(lines[2]).toMatch(/^ {6}├──write x 2──┤$/);
});

test('uses one line per operation when the lanes do not fit', () => {
  expect(draw(40).slice(0, 3)).toEqual([
    'C1  write x 1   10–40 ms   ├─┤',
    'C3  write x 2   30–70 ms    ├─┤',
    'C2  read x → 1  90–120 ms      ┝┥',
  ]);
  expect(draw(30).slice(0, 1)).toEqual(['C1 write x 1, from 10 ms to']);
});

test('limits lines to the given width and to 100 columns', () => {
  const many = {
    ...stale,
    shown: Array.from({ length: 14 }, (_, i) =>
      operation(
        `C${i % 5}`,
        `cas x "value ${i}"→"value ${i + 1}"`,
        'error 22 (another value)',
        2 * i,
        2 * i + 3,
        i === 13,
      ),
    ),
  };
  for (const width of [24, 40, 60, 80, 100, 200]) {
    for (const line of draw(width, many)) expect(widthOf(line)).toBeLessThanOrEqual(Math.min(width, 100));
  }
});

test('escapes terminal control characters', () => {
  const text = draw(100, {
    ...stale,
    sentence: 'got \u001b[31m',
    shown: [operation('C1', 'write x "\u202e"', '\u0007', 1, 2, true)],
  }).join('\n');
  expect(text).not.toMatch(/[\u001b\u202e\u0007]/);
  expect(text).toContain('\\u{202e}');
});
