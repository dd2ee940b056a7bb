import { expect, test } from 'vitest';
import type { TestLine } from '../../harness/suite/outcome.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { createRunStatus } from './run-status.ts';
import { createTerminal } from './terminal.ts';

const task = fakeTask('task-01-one', {});
const failing = (name: string, finding = 'WRONG'): TestLine => ({
  kind: 'ended',
  test: name,
  verdict: 'fail',
  failure: { summary: 'Too soon.', finding },
});

function open(isTTY: boolean) {
  const writes: string[] = [];
  const stream = { isTTY, write: (text: string) => writes.push(text) };
  const terminal = createTerminal([], { stdout: stream, stderr: stream, env: {} });
  return { writes, terminal, status: createRunStatus(terminal, [task]) };
}

test('shows only the first failure, and erases it before other output', () => {
  const { writes, terminal, status } = open(true);
  status.onTest(task, failing('stub', 'NOT-WRITTEN'));
  status.onTest({ ...task, own: [task] }, failing('may be retried'));
  status.onPreview(task, failing('commits'));
  status.onTest(task, failing('later'));
  expect(writes.at(-1)).toContain('✗ First failure in task-01: commits\n  Too soon.\n');
  terminal.print(['report']);
  expect(writes.slice(-2)).toEqual([`\r\u001b[2K${'\u001b[A\u001b[2K'.repeat(2)}`, 'report\n']);
});

test('writes nothing without a terminal', () => {
  const { writes, status } = open(false);
  status.onTest(task, failing('commits'));
  expect(writes).toEqual([]);
});
