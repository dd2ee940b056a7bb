import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withPublicTests } from '../../teaching/handout/hand-out.ts';
import { taskStatuses } from '../progress/task-status.ts';
import type { Progress, Task, TaskResult, Verdict } from '../../grading/results/model.ts';
import { taskResult } from '../../grading/runner/parent/task-result.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { withWithheldPoints } from '../../grading/results/points.ts';
import { formatNamed } from './formats/formats.ts';
import { taskMap } from './terminal/map-lines.ts';
import { plain } from './terminal/layout/paint.ts';
import { runLines } from './terminal/run-lines.ts';
import { screenLines } from './terminal/screen-lines.ts';
import { solvedLines } from './terminal/solved-lines.ts';
import { overviewLines } from './terminal/watch-lines.ts';
import { mapView } from './views/map-view.ts';
import { solvedNextView, solvedView } from './views/solved-view.ts';

const root = join(import.meta.dirname, '../../..');
const options = { root, width: 200, paint: plain };
const NOTICE = /All public tests pass\. Your course.{1,6}s tests are worth 9 more points\./;

const full = fakeTask('task-01-one', {
  steps: ['Vote', 'Append', 'Recover'].map((title) => ({ title, functions: [] })),
  tests: [
    { name: 'votes', suite: 'unit', step: 1, points: 11, source: 'Raft' },
    { name: 'appends', suite: 'cluster', step: 2, points: 5, source: 'Raft' },
    { name: 'recovers', suite: 'cluster', step: 3, points: 4, source: 'Raft' },
  ],
});
const published = withPublicTests(full);
const nothingWithheld = withPublicTests(fakeTask('task-02-two'));

function resultOf(task: Task, verdict: Verdict = 'pass'): TaskResult {
  const tests = task.manifest.tests.map((one) => ({ ...one, verdict, runs: 1, events: 1 }));
  return taskResult('/book', task, tests, undefined);
}

function progressOf(...tasks: Task[]): Progress {
  return Object.fromEntries(tasks.map((task) => [task.id, { best: 20, last: resultOf(task).points }]));
}

describe('a result of only the public tests', () => {
  const result = resultOf(published);

  test('names the points and steps that remain untested', () => {
    expect(runLines({ tasks: [result] }, options, screenLines).at(-1)).toBe(
      "  All public tests pass. Your course's tests are worth 9 more points. Only they check steps 2 and 3.",
    );
    expect(overviewLines({ tasks: [result], firstSeed: 1, seeds: null }, options).at(-1)).toContain('9 more points');
  });

  test.each(['html', 'markdown', 'gradescope', 'prairielearn'])('says so in the format %s', async (name) => {
    const write = async (one: TaskResult) => formatNamed(name)?.write({ result: { tasks: [one] }, root });
    expect(await write(result)).toMatch(NOTICE);
    for (const other of [resultOf(published, 'fail'), resultOf(full)]) expect(await write(other)).not.toMatch(NOTICE);
  });

  test('is recognized if an earlier release stored it, unless all tests ran then', () => {
    const { withheldPoints: _, ...stored } = result;
    expect(withWithheldPoints(stored, published)).toEqual(result);
    expect(withWithheldPoints(resultOf(full), published)).toEqual(resultOf(full));
  });

  test('is not followed by "Solved", unlike a task with nothing withheld', () => {
    const statuses = taskStatuses([published, nothingWithheld], progressOf(published));
    const footers = [published, nothingWithheld].map((task) => {
      const view = solvedView(root, resultOf(task), [], [task]);
      return [
        solvedLines(view, { statuses, rules: '', next: null, goal: '' }, false, options)[0],
        solvedNextView(view).sentence,
      ];
    });
    expect(footers).toEqual([
      ['  ✓ 1 of 2 tasks passed the public tests.', 'Before you go on:'],
      ['  ✓ Solved. 1 of 2 tasks passed the public tests.', 'Solved. Before you go on:'],
    ]);
  });
});

test('the task list shows the untested points, and moves on all the same', () => {
  const tasks = [published, nothingWithheld];
  const list = (progress: Progress) => taskMap({ tasks, broken: [] }, progress, options).lines.join('\n');
  expect(list(progressOf(published))).toMatch(/ 11 of 11 \(9 more untested\)\n.* 0 of 20\n\nNext: task-02/);
  expect(list(progressOf(...tasks))).toMatch(NOTICE);
  expect(mapView(taskStatuses(tasks, progressOf(...tasks))).completion).toMatch(NOTICE);
});
