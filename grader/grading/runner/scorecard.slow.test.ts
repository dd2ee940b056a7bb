import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scorecardView } from '../../learning/report/views/scorecard-view.ts';
import { gradeCode, root, sandbox } from '../../testing/grade-code.ts';
import { isFullRun } from '../../testing/sample.ts';
import { referenceIn } from '../workbook/solutions.ts';

const reference = readFileSync(referenceIn(root, 'whole-raft') ?? '', 'utf8');
const allTests = { wanted: () => true };

test('the reference of whole-raft has every figure, and in a full run the same ones in the sandbox', async () => {
  const { scorecard = [] } = (await gradeCode('whole-raft', reference, allTests)).result;
  expect(scorecard).toHaveLength(5);
  for (const { value, reference: expected } of scorecard) {
    expect(value).toBeGreaterThan(0);
    expect(value).toBe(expected);
  }
  // This grading takes a minute, and the next test also compares figures from the sandbox.
  if (!sandbox || !isFullRun) return;
  const isolated = await gradeCode('whole-raft', reference, { ...allTests, host: sandbox });
  expect(isolated.result.scorecard).toEqual(scorecard);
});

test('the reference of task 15 has the figures that its lesson quotes, also in the sandbox', async () => {
  const TASK = 'task-15-raft-vs-multi-paxos';
  const comparison = readFileSync(referenceIn(root, TASK) ?? '', 'utf8');
  const { result } = await gradeCode(TASK, comparison, allTests);
  const lesson = readFileSync(join(root, 'tasks', TASK, 'README.md'), 'utf8');
  const rows = scorecardView(result)?.rows ?? [];
  expect(rows).toHaveLength(7);
  for (const { label, value, reference: other, difference } of rows)
    expect(lesson).toContain(`| ${label} | ${value} | ${other} | ${difference} |`);
  if (!sandbox) return;
  const isolated = await gradeCode(TASK, comparison, { ...allTests, host: sandbox });
  expect(isolated.result.scorecard).toEqual(result.scorecard);
});
