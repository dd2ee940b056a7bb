import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readReleasedSolutions, RELEASED_SOLUTIONS_PATH } from '../../teaching/class/uploads/released-solutions.ts';
import type { Task } from '../../grading/results/model.ts';
import { archiveKey } from '../../grading/workbook/archive.ts';
import { solutionFilesIn } from '../../grading/workbook/designs-in.ts';
import { inspectSource } from '../../grading/workbook/inspect-source.ts';

/** Adds the hashes of the tasks' solutions to those of earlier releases. Returns how many are new. */
export function recordSolutions(root: string, tasks: readonly Task[]): number {
  const released = { ...readReleasedSolutions(root) };
  const files = tasks.flatMap(({ id }) => solutionFilesIn(root, id));
  let added = 0;
  for (const file of files) {
    const path = archiveKey(root, file);
    const { codeHash } = inspectSource(readFileSync(file, 'utf8'));
    if (released[path]?.includes(codeHash)) continue;
    released[path] = [...(released[path] ?? []), codeHash];
    added++;
  }
  writeFileSync(join(root, RELEASED_SOLUTIONS_PATH), `${JSON.stringify(released, Object.keys(released).sort(), 2)}\n`);
  return added;
}
