import { expect, test } from 'vitest';
import type { TestLine } from '../../../harness/suite/outcome.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { createRunStatus } from './run-status.ts';
import { createTerminal } from './terminal.ts';

const task = fakeTask('task-01-one', {});
const started: TestLine = { kind: 'start', test: 'commits' };

function open(isTTY: boolean) {
  const writes: string[] = [];
  const stream = { isTTY, columns: 40, rows: 6, write: (text: string) => writes.push(text) };
  const terminal = createTerminal([], { stdout: stream, stderr: stream, env: {} });
  return { writes, terminal, status: createRunStatus(terminal, [task]) };
}

test('writes a report above the status once, and erases all its rows before other output', () => {
  const { writes, terminal, status } = open(true);
  status.showAbove([{ kind: 'headline', lines: ['Too soon.', 'x'.repeat(41)] }]);
  status.redraw();
  expect(writes.map((text) => text.includes('Too soon.\n'))).toEqual([true, false]);
  terminal.print(['report']);
  expect(writes.slice(-2)).toEqual([`\r\u001b[2K${'\u001b[A\u001b[2K'.repeat(3)}`, 'report\n']);
});

test('hides the parts of a report that would scroll out of the window', () => {
  const { writes, status } = open(true);
  status.showAbove([
    { kind: 'headline', lines: ['Too soon.'] },
    { kind: 'context', lines: ['code', 'code', 'code', 'code'] },
  ]);
  expect(writes.join()).toContain('Too soon.');
  expect(writes.join()).not.toContain('code');
});

test('writes nothing without a terminal', () => {
  const { writes, status } = open(false);
  status.onTest(task, started);
  status.showAbove([{ kind: 'headline', lines: ['Too soon.'] }]);
  expect(writes).toEqual([]);
});
