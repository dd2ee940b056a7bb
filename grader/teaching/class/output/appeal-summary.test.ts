import { expect, test } from 'vitest';
import { runClass, type Files } from '../../../testing/class/run-class.ts';
import { describeMarks } from './appeal-summary.ts';
import { readScoreRows } from './mark-changes.ts';

type Options = NonNullable<Parameters<typeof runClass>[1]>;

const people = 'Identifier,Full name,Grade,Maximum grade\nParticipant 1,Ada,,100\nParticipant 2,Ben,,100';
const manualMarks = [{ owner: { person: 'Ada' }, name: 'Ada', mark: 90, maximum: 100, reason: 'Agreed.' }];

async function appealOfAda(before: Files, after: Files, options: Options): Promise<readonly string[]> {
  const original = await runClass({ 'ben/one.ts': 20, ...before }, options);
  const { results, out } = await runClass({ 'ben/one.ts': 1, ...after }, options);
  const rows = await readScoreRows(original.out);
  return describeMarks(results, await readScoreRows(out), ['ada'], { folder: 'r', rows });
}

const ada = (code: number | string): Files => ({ 'ada/one.ts': code });

test.each<[Files, Files, Options, string]>([
  [ada(10), ada(10), { people }, 'Ada: 50 of 100. Unchanged: it is the same in r.'],
  [ada(10), ada(9), { people }, 'Ada: 45 of 100. Lowered: it is 50 in r.'],
  [ada(9), ada(10), {}, 'ada: 10 of 20 points. Raised: it is 9 of 20 points in r.'],
  [ada(10), ada(''), { people }, 'Ada: held. Changed: it is 50 in r.'],
  [ada(''), ada(''), { people }, 'Ada: held. It is also held in r.'],
  [ada(''), ada(10), { people }, 'Ada: 50 of 100. It is held in r.'],
  [{}, ada(10), { people }, 'Ada: 50 of 100. There is no mark in r to compare it with.'],
  [
    ada(10),
    ada(9),
    { people, manualMarks },
    'Ada: 90 of 100, set by hand (the tests give 9 points). Unchanged: it is the same in r.',
  ],
  [
    ada(10),
    { ...ada(10), 'ben/two.ts': 1 },
    { bothTasks: true },
    'ada: 10 of 40 points. Changed: it is 10 of 20 points in r.',
  ],
])("compares an appeal's mark with the original: %#", async (before, after, options, line) => {
  expect(await appealOfAda(before, after, options)).toEqual([`Mark of ${line}`]);
});
