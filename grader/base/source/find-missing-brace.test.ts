import { expect, test } from 'vitest';
import { findMissingBrace } from './find-missing-brace.ts';

const LINES = `function count(votes, peers) {
  let total = 0; // {
  for (const peer of peers) {
    if (votes.has(peer) &&
        peer !== '}') {
      total++;
    } else {
      log(\`no {
vote\`);
    }
  }
  peers.forEach((peer) => {
    send(peer, { total });
  });
  switch (total) {
  case 0:
    return null;
  }
  return total;
}

export function next() {
  return 1;
}`.split('\n');

/** Returns the code with the first `brace` of a line removed. */
function without(brace: string, line: number, lineBreak = '\n'): string {
  return LINES.map((text, i) => (i + 1 === line ? text.replace(brace, '') : text)).join(lineBreak);
}

test.each([
  ['}', 7, 6, '`{` on line 5 should be closed after line 6'],
  ['}', 10, 9, '`{` on line 7 should be closed after line 9'],
  ['}', 11, 10, '`{` on line 3 should be closed after line 10'],
  ['}', 13, 13, '`{` on line 13 should be closed on that line'],
  ['});', 14, 13, '`{` on line 12 should be closed after line 13'],
  ['}', 18, 17, '`{` on line 15 should be closed after line 17'],
  ['}', 20, 19, '`{` on line 1 should be closed after line 19'],
  ['}', 24, 23, '`{` on line 22 should be closed after line 23'],
  ['{', 3, 3, '`}` on line 11 closes a block that should open on line 3'],
  ['{', 22, 22, '`}` on line 24 closes a block that should open on line 22'],
])('finds the %s that line %i lacks', (brace, removedOn, line, message) => {
  for (const lineBreak of ['\n', '\r\n'])
    expect(findMissingBrace(without(brace, removedOn, lineBreak))).toEqual({
      line,
      message: expect.stringContaining(message) as string,
    });
});

test('finds a brace too many', () => {
  expect(findMissingBrace(LINES.toSpliced(11, 0, '  }').join('\n'))).toMatchObject({
    line: 12,
    message: expect.stringContaining('remove it') as string,
  });
});

test('makes no guess if the braces are balanced or nothing is indented', () => {
  expect(findMissingBrace(LINES.join('\n'))).toBeUndefined();
  expect(findMissingBrace(without('}', 11).replace(/^ +/gm, ''))).toBeUndefined();
});
