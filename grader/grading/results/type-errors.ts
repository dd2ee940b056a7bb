import type { TaskResult, TypeDiagnostic } from './model.ts';

export function typeErrorsOf(result: TaskResult): readonly TypeDiagnostic[] {
  return result.typeErrors ?? [];
}

export function replaceTypeErrors(result: TaskResult, errors: readonly TypeDiagnostic[]): TaskResult {
  const { typeErrors: _, ...rest } = result;
  return errors.length === 0 ? rest : { ...result, typeErrors: errors };
}

/** Returns the type error that causes the counterexample, if there is one. */
export function causingTypeErrorOf(result: TaskResult): TypeDiagnostic | undefined {
  return typeErrorsOf(result).find(({ isCause }) => isCause);
}
