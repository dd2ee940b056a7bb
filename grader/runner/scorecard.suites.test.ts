import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeCode, root, sandbox } from '../testing/grade-code.ts';
import { referenceIn } from '../workbook/reference-in.ts';

const reference = readFileSync(referenceIn(root, 'whole-raft') ?? '', 'utf8');
const allTests = { wanted: () => true };

test('the reference of whole-raft has every figure, and the same ones in the sandbox', async () => {
  const { scorecard = [] } = (await gradeCode('whole-raft', reference, allTests)).result;
  expect(scorecard).toHaveLength(5);
  for (const { value, reference: expected } of scorecard) {
    expect(value).toBeGreaterThan(0);
    expect(value).toBe(expected);
  }
  if (!sandbox) return;
  const isolated = await gradeCode('whole-raft', reference, { ...allTests, host: sandbox });
  expect(isolated.result.scorecard).toEqual(scorecard);
});
