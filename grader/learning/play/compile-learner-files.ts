import { readFileSync, rmSync } from 'node:fs';
import type { LoadProblem, Task } from '../../grading/results/model.ts';
import { exportedNames } from '../../grading/runner/compile/exported-names.ts';
import { fileCompiler } from '../../grading/runner/compile/file-compiler.ts';
import { isStarter, readSource } from '../../grading/runner/source/read-source.ts';
import type { Toolkit } from '../../grading/runner/toolkit.ts';
import { newWorkFolder } from '../../grading/runner/work-folder.ts';
import { compileScripts } from './compile-scripts.ts';
import type { LearnerCode } from './play-setup.ts';

/** Compiles the code that a played cluster runs from the learner's files on disk. */
export async function compileLearnerFiles(
  root: string,
  task: Task,
  toolkit: Toolkit,
): Promise<LearnerCode | LoadProblem> {
  const folder = newWorkFolder();
  try {
    const target = {
      root,
      form: 'script',
      harness: { file: toolkit.harness, names: await exportedNames(toolkit.harness) },
    } as const;
    const withSource = async (one: Task): Promise<Task> => ({
      ...one,
      handedIn: { source: await readSource(one.submission, one.submission), ignored: [] },
    });
    return await compileScripts(
      { ...(await withSource(task)), own: await Promise.all((task.own ?? []).map(withSource)) },
      {
        ...fileCompiler(folder, target),
        isStarter: async ({ submission }) => isStarter(await readSource(submission, submission)),
        readOutput: (url) => readFileSync(new URL(url), 'utf8'),
      },
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
