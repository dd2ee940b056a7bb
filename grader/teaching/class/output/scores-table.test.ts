import { expect, test } from 'vitest';
import type { TestResult } from '../../../grading/results/model.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { classResults } from '../marking/class-results.ts';
import { tasks } from '../../../testing/class/fake-class.ts';
import { currentGrader } from '../storage/grader-version.ts';
import { scoresTable } from './scores-table.ts';

const task = 'task-01-one';
const settings = {
  firstSeed: 1,
  seeds: 1,
  tasks: [task],
  shard: null,
  submissions: ['ada'],
  refused: [],
  entrantPrints: [],
};

test.each([
  ['timeout', 'ENDLESS-LOOP', '1 test had to be stopped (endless loop).'],
  ['learner-error', 'MESSAGE-STORM', '1 test had to be stopped (message storm).'],
  ['learner-error', 'LIVELOCK', '1 test had to be stopped (livelock).'],
  ['memory', undefined, '1 test had to be stopped (memory).'],
  ['timeout', undefined, 'Held: A test of task-01 ran out of time'],
] as const)('the verdict %s with the finding %s has the remark “%s”', async (verdict, finding, remark) => {
  const failure = { summary: 'Stopped.', ...(finding && { finding }) };
  const stopped: TestResult = {
    name: 'a',
    suite: 'unit',
    source: '',
    points: 20,
    verdict,
    runs: 1,
    events: 1,
    failure: fakeFailure(failure),
  };
  const result = { task, title: 'T', file: 'f', tests: [stopped], points: 0, maxPoints: 20 };
  const submission = {
    id: 'ada',
    entrantPrint: '',
    gradedBy: currentGrader,
    problem: null,
    ignored: [],
    tasks: [{ suites: 's', print: 'p', result }],
  };
  expect(scoresTable(await classResults(settings, [submission], tasks, '/book'))).toContain(remark);
});
