import type { Task } from '../../results/model.ts';
import { pathIn } from '../../../base/system/relative-paths.ts';
import type { CompileResult } from './compile-source.ts';

/** The result for a file that overflowed the compiler's stack. */
export function tooDeepResult(root: string, { submission }: Task): CompileResult {
  const message = `${pathIn(root, submission)} can't be compiled: it nests too deeply (thousands of brackets or blocks). Reduce the nesting.`;
  return { problem: { kind: 'syntax', message } };
}
