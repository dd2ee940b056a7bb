import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CompiledNodeCode } from './run-node.ts';
import type { LoadProblem, ReplacedPart, Task } from '../../grading/results/model.ts';
import { prepareEarlierParts } from '../../grading/runner/parent/prepare-job.ts';
import type { Toolkit } from '../../grading/runner/toolkit.ts';

export interface PreparedNode {
  readonly compiledCode: CompiledNodeCode;
  /** For a task that builds on earlier ones: those for which the reference solution replaces the learner's code. */
  readonly standIns: readonly ReplacedPart[];
  /** The task's functions that are not written yet. */
  readonly stubs: readonly string[];
  /** Deletes the compiled files. A process that has already loaded them is unaffected. */
  readonly remove: () => void;
}

/**
 * Compiles a task's submission and the other modules of its node, without running them. Those come from the learner's
 * solutions to earlier tasks (`own`) or from the reference solutions.
 */
export async function prepareNode(root: string, task: Task, toolkit: Toolkit): Promise<PreparedNode | LoadProblem> {
  // Import lazily: the compiler takes longer to load than most commands take to run.
  const [{ stop }, { fileCompiler }, { compileReferences }, { compileSubmission }, { exportedNames }] =
    await Promise.all([
      import('esbuild'),
      import('../../grading/runner/compile/file-compiler.ts'),
      import('../../grading/runner/compile/compile-references.ts'),
      import('../../grading/runner/compile/compile-submission.ts'),
      import('../../grading/runner/compile/exported-names.ts'),
    ]);
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'grade-node-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.once('exit', remove);
  const outfile = join(folder, 'submission.mjs');
  const target = {
    root,
    form: 'module',
    harness: { file: toolkit.harness, names: await exportedNames(toolkit.harness) },
  } as const;
  const [{ problem, stubs = [] }, references, { own, standIns }] = await Promise.all([
    compileSubmission({ ...target, task, outfile }),
    compileReferences(root, folder, target),
    prepareEarlierParts(task, fileCompiler(folder, target), 'own-'),
  ]);
  // Otherwise esbuild's service process would keep running alongside the node.
  await stop();
  if (problem) {
    remove();
    return problem;
  }
  const { part, exports } = task.manifest;
  return {
    compiledCode: {
      task: task.id,
      part,
      exports,
      submissionFile: task.submission,
      submission: pathToFileURL(outfile).href,
      references,
      own,
    },
    standIns,
    stubs,
    remove,
  };
}
