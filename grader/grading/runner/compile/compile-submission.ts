import { writeFile } from 'node:fs/promises';
import { archivedCode } from '../../workbook/archive.ts';
import { sourceOf } from '../source/source-of.ts';
import { compileSource, type CompileResult, type CompileTarget } from './compile-source.ts';

export interface SubmissionTarget extends CompileTarget {
  /** Where the compiled file goes: a module, or a `CompiledScript` as JSON. */
  readonly outfile: string;
}

/** Reads the graded file, and compiles it to `outfile`. */
export async function compileSubmission(target: SubmissionTarget): Promise<CompileResult> {
  const { task, outfile, root, form } = target;
  const source = archivedCode(root, task.submission) ?? (await sourceOf(task, root, form));
  if (typeof source !== 'string') return { problem: source };
  const { output, ...result } = await compileSource(target, source);
  if (output !== undefined) await writeFile(outfile, output);
  return result;
}
