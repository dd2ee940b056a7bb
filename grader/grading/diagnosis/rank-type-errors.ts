import { basename } from 'node:path';
import type { Failure } from '../../explain/failure.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import type { FoundTypeError, TaskResult, TypeDiagnostic } from '../results/model.ts';
import { replaceTypeErrors } from '../results/type-errors.ts';

/** An async function often works although the contract forbids it, so it comes last unless the failure shows it. */
const KIND_ORDER: readonly TypeDiagnostic['kind'][] = [
  'missing-import',
  'missing-field',
  'missing-await',
  'lint',
  undefined,
  'async-function',
];

const LOST_REPLY =
  '`ctx.reply` reached nobody, because it had no request to answer. To reply in a later call, pass the request as the second argument: `ctx.reply(response, savedRequest)`. The call that receives a request finds it in `ctx.request`.';

/** Adds type errors to a diagnosed result that has a failure. One that explains the counterexample becomes its cause. */
export function withTypeErrors(result: TaskResult, found: readonly FoundTypeError[]): TaskResult {
  const line = counterexampleOf(result)?.failure.lostReplyLine;
  const errors: readonly FoundTypeError[] =
    line === undefined ? found : [...found, { line, kind: 'lint', message: LOST_REPLY }];
  if (errors.length === 0 || !result.tests.some(({ failure }) => failure)) return result;
  const ranked = rankTypeErrors(errors, result);
  const [first] = ranked;
  return replaceTypeErrors(first?.isCause ? blameTypeError(result, first) : result, ranked);
}

/** Sorts type errors by their relevance to the counterexample, and sets their `hasRun` and `isCause`. */
export function rankTypeErrors(errors: readonly FoundTypeError[], result: TaskResult): readonly TypeDiagnostic[] {
  const failure = counterexampleOf(result)?.failure;
  const blamed = result.cause?.function;
  const isIn = (name: string | undefined, { functions = [] }: TypeDiagnostic): boolean =>
    name !== undefined && functions.includes(name);
  const isOnPath = (error: TypeDiagnostic): boolean => {
    // The correction of a slip has passed, although the error was still there.
    if (failure?.path?.slip && failure.path.slip.line !== error.line) return false;
    // A run passes through most of the file, but an example only through what it tests.
    return blamed === undefined ? failure?.kind === 'row' && failure.linesRun !== undefined : isIn(blamed, error);
  };
  const fitsFailure = (error: TypeDiagnostic): boolean => {
    const throwsThere = failure?.error !== undefined && failure.location?.line === error.line;
    if (error.kind === 'missing-import') return throwsThere;
    if (error.kind === undefined) return throwsThere || isOnPath(error);
    if (error.kind === 'async-function') return isIn(failure?.asyncFunction, error);
    if (error.kind === 'missing-field' || error.kind === 'lint') return isIn(blamed, error);
    return blamed === undefined ? failure?.finding === 'G-NOT-PLAIN' : isIn(blamed, error);
  };
  const hasRun = (error: FoundTypeError, { linesRun, location }: Failure): boolean => {
    const { runsOn } = error;
    // A line that throws may not be recorded.
    if (!runsOn || (location?.file.endsWith(basename(result.file)) && runsOn.includes(location.line))) return true;
    if (linesRun) return runsOn.some((line) => linesRun.includes(line));
    // Some failures can't be rerun, such as a timeout.
    return runsOn.length > 0 && (isIn(blamed, error) || fitsFailure(error));
  };
  const judge = (found: FoundTypeError): TypeDiagnostic => {
    const { runsOn: _, ...error } = found;
    if (!failure) return error;
    return hasRun(found, failure)
      ? { ...error, hasRun: true, ...(fitsFailure(error) && { isCause: true }) }
      : { ...error, hasRun: false };
  };
  const relevanceOf = (error: TypeDiagnostic): number => {
    if (!error.hasRun) return 0;
    return error.isCause ? 3 : 1 + Number(isIn(blamed, error));
  };
  return errors
    .map(judge)
    .sort(
      (a, b) =>
        relevanceOf(b) - relevanceOf(a) || KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind) || a.line - b.line,
    );
}

/** Blames a type error's function, because whatever else was observed follows from the error. */
function blameTypeError(result: TaskResult, { functions = [] }: TypeDiagnostic): TaskResult {
  const { missing: _missing, isDoubtful: _isDoubtful, function: name = functions[0], ...cause } = result.cause ?? {};
  return name === undefined ? result : { ...result, cause: { ...cause, function: name } };
}
