import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { PartCompiler } from '../parent/prepare-job.ts';
import { hasStubs } from '../source/read-source.ts';
import { sourceOf } from '../source/source-of.ts';
import { compileSubmission, type SubmissionTarget } from './compile-submission.ts';

/** Creates a compiler that reads submissions from disk and writes to `folder`, which must exist. */
export function fileCompiler(
  folder: string,
  target: Pick<SubmissionTarget, 'root' | 'form' | 'harness'>,
  compile = compileSubmission,
): PartCompiler {
  return {
    compile: async (task, name) => {
      const outfile = join(folder, name);
      return { ...(await compile({ ...target, task, outfile })), url: pathToFileURL(outfile).href };
    },
    hasStubs: async (task) => hasStubs(await sourceOf(task, target.root, target.form)),
  };
}
