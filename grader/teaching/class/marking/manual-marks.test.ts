import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resolveManualMarks } from '../planning/resolve-marks.ts';
import { readOutputFiles } from '../../../testing/class/fake-class.ts';
import { runClass } from '../../../testing/class/run-class.ts';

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

async function teamFeedback(manualMarks: ReturnType<typeof set>) {
  const { out, warnings } = await runClass(files, { people: canvas(100), manualMarks, format: 'markdown,gradescope' });
  return { reports: readOutputFiles(join(out, 'students/red')), warnings };
}

test("a team's feedback is the same whether or not one member's mark was set", async () => {
  const [plain, { reports, warnings }] = [await teamFeedback([]), await teamFeedback(set('ada', '9.5'))];
  const { 'gradescope.json': score, ...pages } = plain.reports;
  expect(JSON.parse(score ?? '')).toMatchObject({ score: 8 });
  expect(reports).toEqual(pages);
  expect(reports['markdown.md']).toContain("Your team's work earns 40 of 100");
  expect(warnings).toContain('leaves out the mark and reason of Ada King');
});

test("a team's feedback has a mark that was set only if all members have it", async () => {
  const { reports, warnings } = await teamFeedback(set('red', '9.5'));
  expect([reports['markdown.md'], warnings]).toEqual([expect.stringContaining('95 of 100. Reason: An oral exam.'), '']);
  const different = await teamFeedback(set('ben', '7', set('red', '9.5')));
  expect(Object.values(different.reports).join()).not.toMatch(/oral exam|\d+ of 100/);
});

test("without a roster, one author's name doesn't set a team's mark", () => {
  const team = { selected: ['submission_7'], sharedSubmissions: ['submission_7'], total: 20, isAppeal: false };
  expect(() => resolveManualMarks({ only: 'Ada King', mark: '3', reason: 'Ill.' }, [], team)).toThrow(
    'several authors',
  );
  expect(resolveManualMarks({ only: 'submission_7', mark: '3', reason: 'Read.' }, [], team)).toHaveLength(1);
});

test("the tests' mark doesn't replace one that was set, if the student's id changes", async () => {
  const people = canvas(10).replace('King,1,', 'King,11,');
  const { marks, held, settings: changed } = await runClass(files, { people, manualMarks: set('ada', '0') });
  expect([marks, held]).toEqual([['Ada King=', 'Ben Okri=8', 'Cem Öz='], expect.stringContaining('no longer fits')]);
  const again = { only: 'Ada King', mark: '0', reason: 'Copied.' };
  const manualMarks = resolveManualMarks(again, set('ada', '0'), { ...context, ...changed });
  expect(manualMarks).toMatchObject([{ owner: { person: '11' } }]);
});

test("the class's page shows a mark and its reason only when they are unfolded", async () => {
  const people = canvas(10).replace('ada,A,red,', 'ada,A,red,3');
  const { out } = await runClass(files, { people, manualMarks: set('ada', '9.5') });
  const header = /<header>[^]*<\/header>/.exec(readOutputFiles(out)['index.html'] ?? '')?.[0] ?? '';
  expect(header).toMatch(/An oral exam[^]*3 → 9\.5/);
  expect(header.replaceAll(/<details>[^]*?<\/details>/g, '')).not.toMatch(/Ada|oral/);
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
