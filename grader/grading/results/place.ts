import type { Place } from '../../explain/findings.ts';
import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { counterexampleOf, type FailedTestResult } from './counterexample.ts';
import type { Cause, TaskResult } from './model.ts';
import { withReliableCause } from './reliable-cause.ts';
import { causingTypeErrorOf } from './type-errors.ts';

/** Returns where the counterexample goes wrong or shows, if that is proven. Every report, hint and annotation points there. */
export function placeOf(result: TaskResult): Place | undefined {
  return counterexampleOf(result)?.failure.place;
}

/** Whether a place proves its code faulty. Otherwise the failure only shows there. */
export function isFaultyPlace({ proof, readsEarlierData }: Place): boolean {
  return !readsEarlierData && ['slip', 'trial', 'only-call', 'hidden-state'].includes(proof);
}

/** Returns the line at which to open the file: the place's line, or else the first one of its function. */
export function lineToOpen(result: TaskResult): number | undefined {
  const { place, path } = counterexampleOf(result)?.failure ?? {};
  return place && (place.line ?? path?.excerpt[0]?.firstLine ?? result.cause?.line);
}

/**
 * Gives the counterexample a place that needs no recording: a type error that causes it, or else the function or line of
 * a failure that has none yet, because it can't be rerun.
 */
export function withPlace(result: TaskResult): TaskResult {
  const test = counterexampleOf(result);
  if (!test) return result;
  const { cause: found, ...withoutCause } = result;
  const cause = found?.isDoubtful ? undefined : found;
  const place =
    typeErrorPlaceOf(result, cause?.function) ??
    test.failure.place ??
    functionPlaceOf(test, cause?.function) ??
    stoppingPlaceOf(test, result.file);
  const loop = loopingFunctionOf(place, test);
  const failure = {
    ...(loop && { cause: loop }),
    ...withReliableCause(test.failure, undefined),
    ...(place && { place }),
  };
  return {
    ...withoutCause,
    ...(loop && { cause: loop }),
    ...(cause && { cause }),
    tests: result.tests.map((other) => (other === test ? { ...test, failure } : other)),
  };
}

/** A function with an endless loop is a cause without a trial. */
function loopingFunctionOf(place: Place | undefined, { failure }: FailedTestResult): Cause | undefined {
  if (place?.proof !== 'endless-loop' || place.function === undefined) return undefined;
  const line = failure.path?.excerpt[0]?.firstLine;
  return { function: place.function, ...(line !== undefined && { line }) };
}

function typeErrorPlaceOf(result: TaskResult, name: string | undefined): Place | undefined {
  const error = causingTypeErrorOf(result);
  if (!error) return undefined;
  return {
    ...placeOf(result),
    kind: 'line',
    proof: 'type-error',
    line: error.line,
    ...(name !== undefined && { function: name }),
  };
}

function functionPlaceOf({ failure }: FailedTestResult, name: string | undefined): Place | undefined {
  const proof = failure.kind === 'divergence' ? 'hidden-state' : 'trial';
  return name === undefined ? undefined : { kind: 'function', proof, function: name };
}

/** Returns the line of the graded file that threw, loops for ever, or was running when the time ran out. */
function stoppingPlaceOf({ verdict, failure }: FailedTestResult, file: string): Place | undefined {
  const { error, finding, location } = failure;
  // A capstone's error may come from an earlier task's file.
  if (!location || fileNameOf(location.file) !== fileNameOf(file)) return undefined;
  const { line } = location;
  if (isEndlessLoop(failure)) return { kind: 'line', proof: 'endless-loop', line };
  // Changing a frozen message throws too.
  if (error !== undefined || finding === 'G-ALIAS') return { kind: 'line', proof: 'throw', line };
  return verdict === 'timeout' && finding === undefined ? { kind: 'line', proof: 'timeout', line } : undefined;
}

function fileNameOf(path: string): string {
  return path.replace(/^.*[/\\]/, '');
}

/** A minified file would otherwise fill the report. */
const LINE_LENGTH_MAX = 400;

const STOP_NOTES: Readonly<Partial<Record<Place['proof'], string>>> = {
  'throw': 'throws',
  'endless-loop': 'this loop never ends',
  'timeout': 'was running when the time ran out',
};

/** Quotes the line at which the counterexample stopped, if it has no listing. A timeout, for example, can't be rerun. */
export function withStoppingLine(result: TaskResult, source = ''): TaskResult {
  const test = counterexampleOf(result);
  const stop = test && stoppingPlaceOf(test, result.file);
  if (!test || !stop || test.failure.path?.excerpt.length) return result;
  const { line = 0, proof } = stop;
  const text = source.split(/\r\n|[\n\r\u2028\u2029]/)[line - 1]?.trim() ?? '';
  if (text === '' || text.length > LINE_LENGTH_MAX) return result;
  const stoppingLine = { line, lastLine: line, text, depth: 0, notes: [STOP_NOTES[proof] ?? ''] };
  const failure = { ...test.failure, stoppingLine };
  return { ...result, tests: result.tests.map((other) => (other === test ? { ...test, failure } : other)) };
}
