import type { Task } from '../../results/model.ts';
import { pathIn } from '../../support/path-in.ts';
import type { CompileResult } from './compile-source.ts';

/** About a thousand times the compile time of the longest solution. */
export const COMPILE_MS_MAX = 15_000;

export type CompilerFailure = 'too deep' | 'too slow' | 'died';

const failureMessages: Readonly<Record<CompilerFailure, string>> = {
  'too deep': 'it nests too deeply (thousands of brackets or blocks). Reduce the nesting',
  'too slow': `the compiler had not finished after ${COMPILE_MS_MAX / 1000} seconds. Shorten or simplify the file`,
  died: 'the compiler crashed twice. Shorten or simplify the file',
};

/** The result for a file that crashed or hung the compiler. */
export function compilerFailure(failure: CompilerFailure, root: string, { submission }: Task): CompileResult {
  const message = `${pathIn(root, submission)} can't be compiled: ${failureMessages[failure]}.`;
  return { problem: { kind: 'syntax', message } };
}
