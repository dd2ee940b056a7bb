import type { LoadProblem, Task } from '../results/model.ts';
import { pathIn } from '../support/path-in.ts';
import type { CompiledForm } from './compile/compile-script.ts';
import { copyIn } from './copy-in.ts';
import { readSource } from './read-source.ts';

/** Text of the file to be graded, or why there is none: in isolation by the rules for what somebody else has handed in. */
export async function sourceOf(
  { submission, handedIn }: Task,
  root: string,
  form: CompiledForm,
): Promise<string | LoadProblem> {
  if (handedIn) return handedIn.source;
  const shown = pathIn(root, submission);
  return form === 'script' ? copyIn(submission, shown) : readSource(submission, shown);
}
