import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../../testing/browser.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { classResults } from '../marking/class-results.ts';
import { currentGrader } from '../storage/grader-version.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { scoresTable } from './scores-table.ts';
import { renderClassPage } from './write-results.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const tasks = [
  fakeTask('task-01-one', { title: 'One' }),
  fakeTask('task-02-two', { title: 'Two' }),
  fakeTask('task-03-three'),
];

function mistake(id: string): Mistake {
  return {
    id,
    title: `the mistake ${id}`,
    symptom: '',
    why: 'It looks right.',
    fix: '',
    hints: [`Why not ${id}?`, 'Raft §5.4.2', ''],
    source: '',
    signals: [],
  };
}

function result(task: string, verdict: TestResult['verdict'], mistakeId?: string, finding?: string): TaskResult {
  const test: TestResult = {
    name: 'a',
    suite: 'unit',
    source: 'Raft §5',
    points: 20,
    verdict,
    runs: 1,
    events: 1,
    ...(finding && { failure: fakeFailure({ summary: 'Not written.', finding }) }),
  };
  const diagnoses = mistakeId === undefined ? [] : [{ mistake: mistakeId, title: mistakeId, signals: [] }];
  const cause = mistakeId === undefined ? undefined : { function: `function${mistakeId}` };
  return {
    task,
    title: 'T',
    file: 'f',
    tests: [test],
    diagnoses,
    ...(cause && { cause }),
    points: verdict === 'pass' ? 20 : 0,
    maxPoints: 20,
  };
}

function stored(id: string, results: readonly TaskResult[], problem: string | null = null): StoredSubmission {
  return {
    id,
    entrantPrint: '',
    gradedBy: currentGrader,
    problem,
    ignored: id === 'ada' ? ['<b>notes</b>.txt'] : [],
    tasks: results.map((one) => ({
      suites: '',
      print: '',
      codeHash: one.diagnoses?.[0]?.mistake ?? id,
      isStarter: one.tests.some(isNotWritten),
      result: one,
    })),
  };
}

const submissions = [
  stored('=1+1, #1?', [result('task-01-one', 'fail', 'A'), result('task-02-two', 'fail', 'B')]),
  stored('ada', [result('task-01-one', 'pass'), result('task-02-two', 'fail', 'B')]),
  stored('ben', [
    result('task-01-one', 'timeout', undefined, 'ENDLESS-LOOP'),
    result('task-03-three', 'fail', undefined, 'NOT-WRITTEN'),
  ]),
  stored('cem', [], 'It has no folder `tasks`. It is empty.'),
];
const settings = {
  firstSeed: 7341,
  seeds: null,
  tasks: tasks.map(({ id }) => id),
  shard: null,
  submissions: [...submissions.map(({ id }) => id), 'dan'],
  entrantPrints: [],
  warnings: [{ text: 'Roster row 3 has <b>no name</b>.' }],
  refused: [
    {
      name: '<img src=x onerror=alert(1)>\u202e',
      why: "has a name that isn't a valid file name on every system: rename it",
    },
  ],
};
const results = await classResults(settings, submissions, tasks, root);

test('the scores table has a row for everyone and escapes formulas', async () => {
  const firstColumns = scoresTable(results)
    .split('\r\n')
    .map((row) => row.replace(/(?:,(?:"[^"]*"|[^,"]*)){15}$/, ''));
  expect(firstColumns).toEqual([
    '"submission","points of 40","task-01 of 20","task-02 of 20","remark"',
    '"\'=1+1, #1?",0,0,0,""',
    '"ada",20,20,0,""',
    // A starter counts as not submitted.
    '"ben",0,0,"","task-02: no file was handed in. task-01: 1 test had to be stopped (endless loop)."',
    '"<img src=x onerror=alert(1)>\\u{202e}","","","","Held: <img src=x onerror=alert(1)>\\u{202e} has a name that isn\'t a valid file name on every system: rename it. Correct or remove it."',
    '"cem","","","","Not graded: It has no folder `tasks`. It is empty. Something was handed in, but no code that can be graded. Look at it before you enter a zero."',
    '"dan","","","","Not graded yet. Run the command for the whole class to grade the remaining submissions."',
    '',
  ]);
  const onlyStarters = await classResults(
    settings,
    [submissions[1], stored('eve', [result('task-01-one', 'fail', undefined, 'NOT-WRITTEN')])].filter(
      (one) => one !== undefined,
    ),
    tasks,
    root,
  );
  expect(scoresTable(onlyStarters)).toContain(
    '"eve",0,"","","task-02: no file was handed in. Only starters were found, which earn 0."',
  );
});

test.runIf(hasBrowser())(
  'the class page is complete and accessible, and leads with the most common mistake',
  async () => {
    const file = join(scratchFolder(), 'index.html');
    writeFileSync(file, await renderClassPage(results, [mistake('A'), mistake('B')], root));
    for (const options of [{}, { colorScheme: 'dark', viewport: { width: 360, height: 700 } }] as const) {
      const { page, problems } = await openPage(file, options);
      await page.getByRole('link', { name: 'task-02 Two' }).click();
      expect(await page.locator('details.tests[open] summary').allTextContents()).toEqual([
        'task-02 Two: the tests that were not passed',
      ]);
      await page.evaluate("document.querySelectorAll('details').forEach((one) => one.setAttribute('open', ''))");
      expect(await accessibilityProblems(page)).toEqual([]);
      expect(problems).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth')).toBe(
        0,
      );
      expect(await page.locator('main h2').first().textContent()).toBe('the mistake B');
      expect(await page.locator('main .share').first().textContent()).toContain('2 of 2 in task-02 Two');
      expect(await page.locator('.explain a').first().getAttribute('href')).toBe(
        'students/%3D1%2B1%2C%20%231%3F/report.html',
      );
      expect(await page.locator('.notice').allTextContents()).toEqual([
        'Some marks are held, and will not be uploaded until you resolve them.',
        'Some things need checking before you publish the marks.',
        '1 of 5 submissions not graded yet.',
      ]);
      expect(await page.locator('#same-code ~ table td').allTextContents()).toEqual(['=1+1, #1?, ada']);
      expect(await page.locator('#held + table').textContent()).toContain('<img src=x onerror=alert(1)>\\u{202e}');
      expect(await page.locator('.tests th code + *, .tests code').allTextContents()).toEqual([
        'functionA',
        'functionB',
      ]);
      expect(await page.locator('img, b').count()).toBe(0);
    }
  },
  200_000,
);
