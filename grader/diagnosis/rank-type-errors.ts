import { counterexampleOf } from '../results/counterexample.ts';
import type { TaskResult, TypeDiagnostic } from '../results/model.ts';

/** An async function often works although the contract forbids it, so it comes last unless the failure shows it. */
const KIND_ORDER: readonly TypeDiagnostic['kind'][] = ['missing-field', 'missing-await', undefined, 'async-function'];

/** Adds type errors to a diagnosed result that has a failure. One that explains the counterexample becomes its cause. */
export function withTypeErrors(result: TaskResult, errors: readonly TypeDiagnostic[]): TaskResult {
  if (errors.length === 0 || !result.tests.some(({ failure }) => failure)) return result;
  const typeSlips = rankTypeErrors(errors, result);
  const [first] = typeSlips;
  return { ...(first?.isCause ? blameTypeError(result, first) : result), typeSlips };
}

/** Sorts type errors by their relevance to the counterexample, and sets `isCause` on those that explain it. */
export function rankTypeErrors(errors: readonly TypeDiagnostic[], result: TaskResult): readonly TypeDiagnostic[] {
  const failure = counterexampleOf(result)?.failure;
  const blamed = result.cause?.function;
  const isIn = (name: string | undefined, { functions = [] }: TypeDiagnostic): boolean =>
    name !== undefined && functions.includes(name);
  const isCause = (error: TypeDiagnostic): boolean => {
    if (error.kind === 'async-function') return isIn(failure?.asyncFunction, error);
    if (error.kind === 'missing-field') return isIn(blamed, error);
    if (error.kind !== 'missing-await') return false;
    return blamed === undefined ? failure?.finding === 'G-NOT-PLAIN' : isIn(blamed, error);
  };
  const relevanceOf = (error: TypeDiagnostic): number => (error.isCause ? 2 : Number(isIn(blamed, error)));
  return errors
    .map((error): TypeDiagnostic => (isCause(error) ? { ...error, isCause: true } : error))
    .sort(
      (a, b) =>
        relevanceOf(b) - relevanceOf(a) || KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind) || a.line - b.line,
    );
}

/** Makes a type error's line the only suspect, because whatever else was observed follows from it. */
function blameTypeError(result: TaskResult, { line, functions = [] }: TypeDiagnostic): TaskResult {
  const counterexample = counterexampleOf(result);
  const { missing: _, function: name = functions[0], ...cause } = result.cause ?? {};
  if (!counterexample || name === undefined) return result;
  const { frame: _frame, ...failure } = counterexample.failure;
  return {
    ...result,
    cause: { ...cause, function: name, lines: [line] },
    tests: result.tests.map((test) => (test === counterexample ? { ...test, failure } : test)),
  };
}
