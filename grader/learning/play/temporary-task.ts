import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { newWorkFolder } from '../../grading/runner/work-folder.ts';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';
import type { Schedule } from '../../harness/cluster/schedule.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';

const TEST_NAME = 'a run played by hand';

/** A run saved from the `grade play` page. */
export interface RunToReplay {
  readonly schedule: Schedule;
  /** The text shown in place of the test's paper citation. */
  readonly source: string;
  /** The cluster's settings. Defaults to the protocol's. */
  readonly runSetup?: RunSetup;
  /** The functions that the reference supplies. */
  readonly standIns?: readonly string[];
}

/** Calls `use` with a temporary copy of the task whose only test replays the given schedule. */
export async function withReplayTask<T>(
  task: Task,
  { schedule, source, runSetup, standIns = [] }: RunToReplay,
  use: (task: Task) => Promise<T>,
): Promise<T> {
  const folder = newWorkFolder();
  try {
    await mkdir(join(folder, 'hidden'));
    const text = `import { played, test } from '#harness/suite';\ntest(${JSON.stringify(TEST_NAME)}, () => played(${JSON.stringify(schedule)}, ${JSON.stringify(runSetup)}, ${JSON.stringify(standIns)}));\n`;
    await writeFile(join(folder, 'hidden', 'played.test.ts'), text);
    return await use({
      ...task,
      folder,
      manifest: { ...task.manifest, tests: [{ name: TEST_NAME, suite: 'played', points: 0, source }] },
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Calls `use` with a temporary copy of the task whose submission is the puzzle's deliberately buggy code. The copy
 * omits `own`, the learner's solutions to earlier tasks.
 */
export async function withPuzzle<T>(
  { own: _own, ...task }: Task,
  { code }: Puzzle,
  use: (task: Task) => Promise<T>,
): Promise<T> {
  const folder = newWorkFolder();
  try {
    const submission = join(folder, task.manifest.file);
    await writeFile(submission, code);
    return await use({ ...task, submission });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
