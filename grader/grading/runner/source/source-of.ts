import type { LoadProblem, Task } from '../../results/model.ts';
import { pathIn } from '../../../base/system/relative-paths.ts';
import type { CompiledForm } from '../compile/compile-script.ts';
import { readUntrustedFile } from './read-untrusted-file.ts';
import { readSource } from './read-source.ts';

/**
 * Returns the text of the graded file, or the reason it can't be read. `handedIn` is set if the file has already been
 * read. The `script` form is compiled for the sandbox, so its file is treated as untrusted.
 */
export async function sourceOf(
  { submission, handedIn }: Task,
  root: string,
  form: CompiledForm,
): Promise<string | LoadProblem> {
  if (handedIn) return handedIn.source;
  const displayPath = pathIn(root, submission);
  return form === 'script' ? readUntrustedFile(submission, displayPath) : readSource(submission, displayPath);
}
