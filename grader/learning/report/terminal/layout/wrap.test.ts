import { expect, test } from 'vitest';
import { firstLines, padTo, widthOf, wrap } from './wrap.ts';

test.each([
  ['✓ §5.3 → …', 10],
  ['合意 ok', 7],
  ['🎉', 2],
  ['cafe\u0301', 4],
])('%s takes %i columns', (text, columns) => {
  expect(widthOf(text)).toBe(columns);
});

test('pads, splits and truncates wide characters by columns', () => {
  expect(padTo('合意', 6)).toBe('合意  ');
  expect(wrap('票'.repeat(25), 21)).toEqual(['票'.repeat(10), '票'.repeat(10), '票'.repeat(5)]);
  expect(firstLines('票'.repeat(25), 20, 1)).toEqual([`${'票'.repeat(9)}…`]);
});

test('keeps a combining mark with its letter when it splits a word', () => {
  expect(wrap('e\u0301'.repeat(21), 20)).toEqual(['e\u0301'.repeat(20), 'e\u0301']);
});

test.each([
  ['Another run fails too: ', 'npx grade replay task-03 --seed 1 --test "an entry, once stored. It (too)  stays"', ''],
  ['For a hint: ', 'npx grade hint task-03', ". Then read the lesson's next step."],
  ['To practise: ', 'npx grade play --puzzle second-vote', ', or read on.'],
  ['Name a folder, such as `', 'npx grade site ../site', '` in this workbook.'],
  ['It is shown by ', 'npx grade task-03 --details', ' (lesson: README.md)'],
])('never splits the command in “%s%s%s”', (before, command, after) => {
  for (let width = 20; width <= 100; width++) {
    const lines = wrap(before + command + after, width);
    const own = lines.filter((line) => line.includes(command));
    expect([width, own.length, lines.join(' ')]).toEqual([width, 1, before + command + after]);
    // Only a line with nothing but the command may be too wide.
    for (const line of lines.filter((one) => widthOf(one) > width))
      expect(line.replace(command, '')).toMatch(/^\S{0,2}$/);
  }
});
