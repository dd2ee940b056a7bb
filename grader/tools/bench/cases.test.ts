import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandWords } from '../../apps/cli/command-table.ts';
import { CASES, selectCases } from './cases.ts';

/** The table has no subcommands. Another test checks that the manual lists them all. */
const manual = readFileSync(new URL('../../docs/COMMANDS.md', import.meta.url), 'utf8');
const subcommands = manual.match(/(?<=^- `npx grade )\w+ [\w-]+(?=`:)/gm) ?? [];

test('every command and subcommand has a case', () => {
  const timed = CASES.flatMap((one) => ('args' in one ? [one.args[0], one.args.slice(0, 2).join(' ')] : []));
  expect(subcommands).toContain('dev check');
  expect([...commandWords, ...subcommands].filter((command) => !timed.includes(command))).toEqual([]);
});

test('a case follows the one that it needs, with no fresh workbook between them', () => {
  for (const [i, { name, after }] of CASES.entries())
    if (after) expect(CASES.slice(0, i).findLast((one) => !one.after)?.name, name).toBe(after.name);
});

test('selects cases by parts of their names', () => {
  expect(selectCases([])).toEqual(CASES);
  expect(selectCases(['of 300', 'merge']).map(({ name }) => name)).toEqual(['class merge', 'class of 300']);
  expect(() => selectCases(['class', 'clas of'])).toThrow("No case's name contains “clas of”");
});
