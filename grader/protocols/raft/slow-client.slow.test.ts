import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';

const TASK = 'task-10-linearizable-kv';
const FAILOVER_TEST = 'makes progress with a majority and catches up after a partition';

test('a client may spend twelve seconds on a dead leader', async () => {
  const design = readFileSync(designsIn(root, TASK)?.get('read-index') ?? '', 'utf8');
  const code = design.replace('ATTEMPT_TIMEOUT_MS = 250', 'ATTEMPT_TIMEOUT_MS = 1000');
  expect(code).not.toBe(design);
  const { result, failure } = await gradeCode(TASK, code, {
    wanted: (name) => name === FAILOVER_TEST,
    options: { firstSeed: 1, seeds: null },
  });
  expect(failure?.summary).toBeUndefined();
  expect(result.tests.find(({ name }) => name === FAILOVER_TEST)?.verdict).toBe('pass');
});
