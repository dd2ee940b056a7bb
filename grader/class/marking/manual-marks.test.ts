import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resolveManualMarks } from '../../cli/commands/class/class-marks.ts';
import { runClass } from '../testing/run-class.ts';

const canvas = (maximum: number) =>
  `Student,ID,SIS Login ID,Section,Group,Week 1 (501)\nPoints Possible,,,,,${maximum}\nAda King,1,ada,A,red,\nBen Okri,2,ben,A,red,\nCem Öz,3,cem,A,,\n`;
const files = { 'red/one.ts': 8 };
const { settings } = await runClass(files, { people: canvas(10) });
const context = { ...settings, selected: ['red'], total: 20, isAppeal: false };
const set = (only: string, mark: string, stored: ReturnType<typeof resolveManualMarks> = []) =>
  resolveManualMarks({ only, mark, reason: 'An oral exam.' }, stored, context);

test.each([
  ['ada', ['Ada King=19', 'Ben Okri=8', 'Cem Öz=']],
  ['red', ['Ada King=19', 'Ben Okri=19', 'Cem Öz=']],
  ['cem', ['Ada King=8', 'Ben Okri=8', 'Cem Öz=19']],
])("a mark for %s changes nobody else's", async (only, expected) => {
  const { marks, gradebook } = await runClass(files, { people: canvas(10), manualMarks: set(only, '9,5') });
  expect(marks).toEqual(expected);
  expect(gradebook?.csv).toContain(',9.5\r\n');
});

test("a team's feedback says whose mark was set, on the gradebook's current scale", async () => {
  const { out } = await runClass(files, { people: canvas(100), manualMarks: set('ada', '9.5') });
  expect(readFileSync(join(out, 'students/red/report.html'), 'utf8')).toMatch(
    /mark of Ada King to 95 of 100\. Reason: An oral exam\.[^]*other authors[^]*Your mark is 40 of 100/,
  );
});

test('a mark settles a hold, and is in points without a gradebook', async () => {
  const manualMarks = resolveManualMarks({ only: 'ada', mark: '12', reason: 'Read.' }, [], {
    selected: ['ada'],
    total: 20,
    isAppeal: false,
  });
  const { marks, held } = await runClass({ 'ada/work.rar': 'Rar!', 'ben/work.rar': 'Rar!' }, { manualMarks });
  expect(marks).toEqual(['[ada]=12', '[ben]=']);
  expect(held).toMatch(/^ben: .*$/);
});

test("a mark stands without test results, and without the gradebook's maximum", async () => {
  const manualMarks = set('ada', '9.5');
  for (const [submitted, people] of [
    [{ 'red/one.ts': 'spoils the judge' }, canvas(10)],
    [files, canvas(10).replace(',10', ',')],
  ] as const)
    expect((await runClass(submitted, { people, manualMarks })).marks).toEqual(['Ada King=19', 'Ben Okri=', 'Cem Öz=']);
});

test('a mark is listed for checking if the tests give more, or if its student is gone', async () => {
  const manualMarks = set('ada', '1');
  expect((await runClass(files, { people: canvas(10), manualMarks })).warnings).toContain('The tests give more');
  expect((await runClass(files, { manualMarks })).warnings).toContain('for Ada King is not used');
  const withoutRoster = { selected: [], total: 20, isAppeal: false };
  expect(resolveManualMarks({ only: 'Ada King', mark: 'none' }, manualMarks, withoutRoster)).toEqual([]);
});

test('a mark is replaced or withdrawn for one author, and an appeal keeps only its own', () => {
  const all = set('cem', '5', set('red', '9'));
  expect(set('ben', 'none', set('Ada King', '7', all))).toMatchObject([{ mark: 5 }, { name: 'Ada King', mark: 7 }]);
  expect(resolveManualMarks({ only: 'red' }, all, { ...context, isAppeal: true })).toEqual(set('red', '9'));
});

test.each([
  [{ only: 'ada', mark: '95', reason: 'x' }, {}, 'from 0 to 10'],
  [{ only: 'ada', mark: '-1', reason: 'x' }, {}, 'from 0 to 10'],
  [{ only: 'ada', mark: '9', reason: ' ' }, {}, 'needs a --reason'],
  [{ only: 'ada', reason: 'x' }, {}, 'needs --mark'],
  [{ mark: '9', reason: 'x' }, {}, 'with --only'],
  [{ only: 'ada', mark: 'none' }, {}, 'no mark for'],
  [{ only: 'dan', mark: '9', reason: 'x' }, { selected: [] }, 'no student or submission'],
  [{ only: 'dan', mark: '9', reason: 'x' }, { selected: ['a', 'b'] }, 'fits several'],
  [{ only: 'ada', mark: '9', reason: 'x' }, { isAppeal: true }, 'without --settings'],
])('refuses %j', (args, changes, message) => {
  expect(() => resolveManualMarks(args, [], { ...context, ...changes })).toThrow(message);
});
