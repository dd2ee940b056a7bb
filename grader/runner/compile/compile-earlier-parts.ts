import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ReplacedPart, Task } from '../../results/model.ts';
import { compileSubmission, type SubmissionTarget } from './compile-submission.ts';
import type { JobUnit } from '../job.ts';
import { hasStubs } from '../read-source.ts';
import { sourceOf } from '../source-of.ts';

interface CompiledEarlierParts {
  /** The learner's usable solutions, by task id. */
  readonly own: JobUnit['own'];
  /** The tasks for which the reference solution is used instead, and why. */
  readonly standIns: readonly ReplacedPart[];
}

/**
 * Compiles the learner's solutions to the earlier tasks (`own`) that this task's tests also run. Each is one part of a
 * node. The reference solution replaces any that has stubs or doesn't compile, so this task can be solved
 * independently.
 */
export async function compileEarlierParts(
  { own: tasks = [] }: Task,
  folder: string,
  target: Pick<SubmissionTarget, 'root' | 'form' | 'harness'>,
  compile = compileSubmission,
): Promise<CompiledEarlierParts> {
  if (tasks.length === 0) return { own: {}, standIns: [] };
  await mkdir(folder, { recursive: true });
  const own: Record<string, { readonly file: string; readonly url: string }> = {};
  const standIns: ReplacedPart[] = [];
  for (const task of tasks) {
    const outfile = join(folder, `${task.id}.mjs`);
    if (await hasStubs(await sourceOf(task, target.root, target.form))) standIns.push({ task: task.id });
    else {
      const { problem } = await compile({ ...target, task, outfile });
      if (problem) standIns.push({ task: task.id, problem });
      else own[task.id] = { file: task.submission, url: pathToFileURL(outfile).href };
    }
  }
  return { own, standIns };
}
