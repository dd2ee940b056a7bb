// A stored result has its type errors in `typeSlips`, and gives lint warnings the kind `'slip'`.
// Elsewhere, "slip" has another meaning (`harness/localize/slips`).
import type { TaskResult, TypeDiagnostic } from './model.ts';

/** The kind of a diagnostic about code that doesn't do what it appears to. */
export const LINT_WARNING = 'slip';

export function typeErrorsOf(result: TaskResult): readonly TypeDiagnostic[] {
  return result.typeSlips ?? [];
}

export function replaceTypeErrors(result: TaskResult, errors: readonly TypeDiagnostic[]): TaskResult {
  const { typeSlips: _, ...rest } = result;
  return errors.length === 0 ? rest : { ...result, typeSlips: errors };
}

/** Returns the type error that causes the counterexample, if there is one. */
export function causingTypeErrorOf(result: TaskResult): TypeDiagnostic | undefined {
  return typeErrorsOf(result).find(({ isCause }) => isCause);
}
