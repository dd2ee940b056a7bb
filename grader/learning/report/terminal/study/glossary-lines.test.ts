import { expect, test } from 'vitest';
import { parseGlossary, withRules } from '../../../study/glossary.ts';
import { plain } from '../layout/paint.ts';
import { widthOf } from '../layout/wrap.ts';
import { glossaryLines, glossaryListLines } from './glossary-lines.ts';

const options = { root: '/book', width: 50, paint: plain };
const entries = parseGlossary(`## ballot

The number of an *attempt* to get a value chosen. Each has at most one value.

- Also: proposal number
- Source: Paxos Made Simple §2.2, and some more words, so that it takes two lines
- Tasks: [11](task-11-a/README.md), [12](task-12-b/README.md)

## nil

No value.

- Source: x
- Tasks: [20](task-20-c/README.md)
`);

test('prints every field of each entry', () => {
  expect(glossaryLines(withRules(entries, []), options).join('\n')).toMatchInlineSnapshot(`
    "ballot
      The number of an attempt to get a value chosen.
      Each has at most one value.
      Also:   proposal number
      Source: Paxos Made Simple §2.2, and some more
              words, so that it takes two lines
      Tasks:  task-11, task-12

    nil
      No value.
      Source: x
      Tasks:  task-20"
  `);
});

test('lists terms column by column within the width', () => {
  const many = Array.from({ length: 7 }, (_, i) => ({
    term: `term ${i}`,
    also: [],
    text: '',
    source: '',
    tasks: [],
    ruleIds: [],
  }));
  expect(glossaryListLines(many, { ...options, width: 40 })).toEqual([
    '7 concepts. To look one up: npx grade concepts quorum',
    '',
    '  term 0  term 2  term 4  term 6',
    '  term 1  term 3  term 5',
  ]);
  expect(
    glossaryListLines(many, { ...options, width: 40 })
      .slice(1)
      .every((line) => widthOf(line) <= 40),
  ).toBe(true);
});
