import { assert, expect, test } from 'vitest';
import { runClass } from '../../../testing/class/run-class.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { classView } from './class-view.ts';

const people = [
  'Student,ID,SIS User ID,SIS Login ID,Section,Week 3 (77),Submission Time',
  '    Points Possible,,,,,50.00,',
  '"King, Ada",1,001,ada,A,,2026-12-21 09:00',
  '"Okri, Ben",2,002,ben,A,EX,2026-12-19 09:00',
  '"Sen, Cem",3,003,cem,A,,',
  '"Roe, Dan",4,004,dan,A,,',
  '"Lin, Eve",5,005,eve,A,,2026-12-19 09:00',
].join('\n');
const { results } = await runClass(
  { 'ada/one.ts': 13, 'ben/one.ts': 20, 'cem/one.ts': 9, 'eve/essay.pdf': 1 },
  {
    people,
    due: '2026-12-20 18:00 UTC',
    latePenalty: '20%',
    manualMarks: [{ owner: { person: 'dan' }, name: 'Dan Roe', mark: 25, maximum: 50, reason: 'Oral exam' }],
  },
);
const view = classView(results, [], '.');

test('each row of points adds up, and says why it has no mark', () => {
  const { maxPoints, gradebookMaximum, rows } = view.points;
  expect([maxPoints, gradebookMaximum]).toEqual([20, 50]);
  expect(rows.map((row) => [row.student.name, ...row.cells, row.adjustment, row.points, row.mark])).toEqual([
    ['Ada King (ada)', '13', '−2.6 late', '10.4', '26'],
    ['Ben Okri (ben)', '20', '', '20', 'excused or locked'],
    ['Dan Roe', '–', '+10 set by hand', '10', '25'],
    ['Cem Sen (cem)', '9', '', '', 'not uploaded'],
  ]);
});

test('holds and doubts name students alike, and link to their reports', () => {
  expect(view.held.flatMap(({ students }) => students)).toEqual([
    { name: 'Cem Sen (cem)', href: 'students/cem/report.html' },
  ]);
  const eve = { name: 'Eve Lin (eve)', href: 'students/eve/report.html' };
  expect(view.warnings.flatMap(({ students }) => students)).toContainEqual(eve);
  expect(view.notGraded.map(({ student }) => student)).toEqual([eve]);
});

test("a test's failures don't include files that can't be loaded, or stubs", () => {
  const ada = results.submissions[0];
  const stored = ada?.tasks[0];
  const first = stored?.result.tests[0];
  assert(ada && stored && first);
  const variant = (id: string, test: object, more = {}) => ({
    ...ada,
    id,
    name: id,
    tasks: [{ ...stored, result: { ...stored.result, ...more, tests: [{ ...first, ...test }] } }],
  });
  const submissions = [
    ada,
    variant('stub', { failure: fakeFailure({ summary: 'Not written.', finding: 'NOT-WRITTEN' }) }),
    variant('broken', { verdict: 'not-run' }, { problem: { kind: 'syntax', message: 'Unexpected token' } }),
  ];
  const [task] = classView({ ...results, submissions }, [], '.').tasks;
  expect(task?.failed).toMatchObject([{ count: '1 of 3', unfinished: 1 }]);
  expect(task?.unloaded.map(({ name }) => name)).toEqual(['broken']);
});
