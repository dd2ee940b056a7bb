import { basename } from 'node:path';
import { counterexampleOf } from '../results/counterexample.ts';
import { testsSoFar } from '../results/lesson-steps.ts';
import type { TaskResult, TypeDiagnostic } from '../results/model.ts';
import { replaceTypeErrors, typeErrorsOf } from '../results/type-errors.ts';
import { maskComments } from '../../base/source/mask-comments.ts';

/**
 * Adds a lint warning for each call of `notWritten` that stops the current step although its function has other code. This reads
 * the text, because a file whose tests all stop at stubs is not worth loading the compiler for.
 */
export function withLeftoverStubs(result: TaskResult, source: string | undefined): TaskResult {
  if (source === undefined || counterexampleOf(result)) return result;
  const warnings = new Map<number, TypeDiagnostic>();
  for (const { failure } of testsSoFar(result)) {
    const { unwritten, location } = failure ?? {};
    if (unwritten === undefined || !location || basename(location.file) !== basename(result.file)) continue;
    const { line } = location;
    const message = `${unwritten} still calls \`notWritten\` here, which stops the test. Delete the call, or replace it with the code for this case.`;
    if (hasOtherCode(source, line)) warnings.set(line, { line, kind: 'lint', message });
  }
  return replaceTypeErrors(result, [...warnings.values(), ...typeErrorsOf(result)]);
}

/** Whether the line has a call of `notWritten` that is not a function's whole body. */
function hasOtherCode(source: string, line: number): boolean {
  const code = maskComments(source);
  const lineEnd = source.split('\n', line).join('\n').length;
  const start = code.lastIndexOf('notWritten(', lineEnd);
  if (start < 0 || source.slice(start, lineEnd).includes('\n')) return false;
  const before = code
    .slice(0, start)
    .trimEnd()
    .replace(/return$/, '')
    .trimEnd();
  if (before.endsWith('=>')) return false;
  const opensBranch = /\b(if|else|case|default|catch)\b/.test(before.slice(before.lastIndexOf('\n') + 1));
  return opensBranch || !before.endsWith('{') || !/^[^)]*\)[\s;]*\}/.test(code.slice(start));
}
