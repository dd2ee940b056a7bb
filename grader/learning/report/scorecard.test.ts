import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Measurement } from '../../harness/suite/outcome.ts';
import type { TaskResult, Verdict } from '../../grading/results/model.ts';
import { taskResult } from '../../grading/runner/parent/task-result.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { readLastRun, saveLastRun } from '../progress/last-run.ts';
import { plain } from './terminal/layout/paint.ts';
import { screenLines } from './terminal/screen-lines.ts';
import { taskView } from './views/view.ts';

const root = join(import.meta.dirname, '../../..');

const measurements: readonly Measurement[] = [
  { label: 'Messages per operation', value: 2, reference: 8.01 },
  { label: 'Commit latency', unit: 'ms', value: 80.4, reference: 53.5 },
  { label: 'Failover time', unit: 'ms', value: 250, reference: 229 },
  { label: 'Interruption when a follower returns', unit: 'ms', value: null, reference: 212 },
  { label: 'Idle writes', value: 1, reference: 0 },
];

const systems = ['Raft', 'Multi-Paxos'] as const;
const ofTwoSystems: readonly Measurement[] = [
  { label: 'Messages', value: 28, reference: 30, systems, relation: 'less' },
  { label: 'Failover time', unit: 'ms', value: 278, reference: 212, systems, relation: 'mixed' },
];

function resultWith(firstVerdict: Verdict): TaskResult {
  const common = { suite: 'unit', source: 'Raft §5', points: 1, runs: 1, events: 1 };
  const tests = [
    { ...common, name: 'first', verdict: firstVerdict },
    { ...common, name: 'last', verdict: 'pass' as const, measurements },
  ];
  return taskResult(root, fakeTask('task-01-a'), tests, undefined);
}

const linesAt = (width: number) =>
  screenLines(taskView(resultWith('pass'), root), { root, width, paint: plain }).slice(2);

test('only the result of a solved task has the figures', () => {
  expect(resultWith('pass').scorecard).toEqual(measurements);
  expect(JSON.stringify(resultWith('fail'))).not.toContain('Commit latency');
});

test('the terminal compares each figure with the reference', () => {
  expect(linesAt(80).join('\n')).toMatchInlineSnapshot(`
    "  Scorecard                                Yours  Reference  Difference
        Messages per operation                  2.00       8.01  75% less
        Commit latency                         80 ms      54 ms  50% more
        Failover time                         250 ms     229 ms  similar
        Interruption when a follower returns       –     212 ms
        Idle writes                             1.00       0.00  more
        Not graded. Times are simulated. The lesson explains each row.
        A dash means that the measurement did not finish."
  `);
});

test('two systems are compared run by run, whatever their means', () => {
  const view = taskView({ ...resultWith('pass'), scorecard: ofTwoSystems }, root);
  expect(screenLines(view, { root, width: 80, paint: plain }).slice(2, 5)).toEqual([
    '  Scorecard          Raft  Multi-Paxos  Raft is',
    '    Messages        28.00        30.00  less',
    '    Failover time  278 ms       212 ms  mixed',
  ]);
});

test('the scorecard fits a narrow window', () => {
  expect(linesAt(40).filter((line) => line.length > 40)).toEqual([]);
  expect(linesAt(40).join('\n')).toMatch(/Commit latency\n +80 ms +54 ms +50% more/);
});

test('a saved scorecard is read again, and only it is left out if it is damaged', async () => {
  const folder = scratchFolder();
  const reread = async (scorecard: unknown) => {
    await saveLastRun(folder, { tasks: [{ ...resultWith('pass'), scorecard } as TaskResult] });
    return (await readLastRun(folder, 'task-01-a')).result;
  };
  const withoutScorecard = { ...resultWith('pass'), scorecard: undefined };
  expect((await reread(measurements))?.scorecard).toEqual(measurements);
  expect((await reread(ofTwoSystems))?.scorecard).toEqual(ofTwoSystems);
  expect(await reread([{ ...ofTwoSystems[0], systems: 'Raft' }])).toEqual(withoutScorecard);
  expect(await reread([{ label: 'Failover time', value: '1', reference: 1 }])).toEqual(withoutScorecard);
});
