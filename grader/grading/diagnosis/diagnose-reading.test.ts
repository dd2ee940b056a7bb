import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { diagnose } from './diagnose.ts';

test('does not read a submission that was refused, such as a pipe', async () => {
  const root = scratchFolder();
  const pipe = join(root, 'part.ts');
  execFileSync('mkfifo', [pipe]);
  // Releases a reader that is blocked on the pipe.
  onTestFinished(() => closeSync(openSync(pipe, constants.O_RDWR)));
  const problem = { kind: 'missing', message: 'part.ts is not a regular file.' } as const;
  const task = { task: 'task-01-part', title: 'Part', file: 'part.ts', problem, tests: [], points: 0, maxPoints: 1 };
  const { tasks } = await diagnose({ firstSeed: 1, seeds: null, tasks: [task] }, { root, mistakes: [] });
  expect(tasks).toEqual([{ ...task, diagnoses: [] }]);
});
