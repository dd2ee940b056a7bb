import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schedule } from '../harness/cluster/schedule.ts';
import type { Stage } from '../harness/protocol/stage.ts';
import type { Task } from '../results/model.ts';
import { newWorkFolder } from '../runner/work-folder.ts';

const NAME = 'a run played by hand';

export interface RunToTell {
  readonly schedule: Schedule;
  readonly source: string;
  /** The protocol's usual unless given. */
  readonly stage?: Stage;
}

/** Hands over the task with a suite of its own in which nothing is tested but this run, for as long as `use` takes. */
export async function withTaskOfRun<T>(
  task: Task,
  { schedule, source, stage }: RunToTell,
  use: (task: Task) => Promise<T>,
): Promise<T> {
  const folder = newWorkFolder();
  try {
    await mkdir(join(folder, 'hidden'));
    const text = `import { played, test } from '#harness/suite';\ntest(${JSON.stringify(NAME)}, () => played(${JSON.stringify(schedule)}, ${JSON.stringify(stage)}));\n`;
    await writeFile(join(folder, 'hidden', 'played.test.ts'), text);
    return await use({
      ...task,
      folder,
      manifest: { ...task.manifest, tests: [{ name: NAME, suite: 'played', points: 0, source }] },
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
