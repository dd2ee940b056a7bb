import { expect, test } from 'vitest';
import type { TestResult } from '../../../grading/results/model.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { githubClassroom } from './github-classroom.ts';
import { reportCard, type ReportCard } from './report-card.ts';

interface Result {
  readonly max_score: number;
  readonly tests: readonly { status: string; score: number; message: string; test_code: string }[];
}

/** Each test is its points, and its failure if it has one. */
function cardOf(...outcomes: readonly (readonly [points: number, summary?: string])[]): ReportCard {
  const tests = outcomes.map(([points, summary], i): TestResult => ({
    name: `test ${i}`,
    suite: 'unit',
    source: 'Raft §5',
    points,
    runs: 1,
    events: 1,
    ...(summary === undefined ? { verdict: 'pass' } : { verdict: 'fail', failure: fakeFailure({ summary }) }),
  }));
  return reportCard({ tasks: [{ task: 'task-03-a', title: 'A', file: 'a.ts', tests, points: 0, maxPoints: 0 }] }, '/');
}

/** Returns the points in the reporter's log and in its announcement, and the texts that it prints. */
function report(card: ReportCard): { readonly logged: string; readonly announced: number; readonly printed: string } {
  const { max_score: max, tests } = JSON.parse(Buffer.from(githubClassroom(card), 'base64').toString()) as Result;
  return {
    logged: ((max * tests.filter(({ status }) => status === 'pass').length) / tests.length).toFixed(2),
    announced: tests.reduce((sum, { score }) => sum + score, 0),
    printed: tests.map((one) => `${one.status === 'error' ? one.message : ''}\n${one.test_code}`).join('\n'),
  };
}

test('the log has the points of tests with different weights, and every failure', () => {
  const { printed, ...points } = report(cardOf([1], [17], [0], [2, 'It broke.'], [0, 'So did this.']));
  expect(points).toEqual({ logged: '18.00', announced: 18 });
  expect(printed).toMatch(/test 3\nIt broke\.[^]*test 4\nSo did this\./);
});

test.each([0, 9, 12.75, 16.2, 20])("the card's total of %d counts, whatever the tests earned", (points) => {
  expect(report({ ...cardOf([18], [2, 'It broke.']), points })).toEqual({
    logged: points.toFixed(2),
    announced: points,
    printed: expect.stringContaining('It broke.') as string,
  });
});

test("a learner's text can't become a workflow command", () => {
  const { printed } = report(cardOf([1, '::notice title=Autograding complete::Points 20/20 ##[error]']));
  expect(printed).toContain('Points 20/20');
  expect(printed).not.toMatch(/^\s*::|##\[/m);
});

test('the result fits into an environment variable', () => {
  const card = cardOf(...Array.from({ length: 40 }, () => [2, 'word '.repeat(2_000)] as const));
  expect(githubClassroom(card).length).toBeLessThan(128 * 1024 - 100);
  expect(report(card).printed).toContain('test 39\nword');
});
