import { isEndlessLoop } from '../harness/cluster/code-error.ts';
import { spansLine } from '../harness/localize/path/statements.ts';
import type { CodeFrame, Failure, Place } from '../harness/suite/outcome.ts';
import { counterexampleOf, type FailedTestResult } from './counterexample.ts';
import type { TaskResult } from './model.ts';
import { withReliableCause } from './reliable-cause.ts';

/** A minified file would otherwise fill the report. */
const LINE_LENGTH_MAX = 400;

/** Returns where the counterexample goes wrong, if that is proven. Every report, hint and annotation points there. */
export function placeOf(result: TaskResult): Place | undefined {
  return counterexampleOf(result)?.failure.place;
}

/** Returns another function whose data the place's call reads, if the trials don't rule out that it is at fault instead. */
export function otherCandidateOf({
  place,
  cause,
  path,
}: Pick<Failure, 'place' | 'cause' | 'path'>): string | undefined {
  if (place?.proof !== 'trial' || cause?.isAlone) return undefined;
  const writers = path?.excerpt.find(({ isEarlierCall }) => isEarlierCall)?.functions ?? [];
  return writers.some((name) => name === place.function) ? undefined : writers[0];
}

/** Returns the line at which to open the file: the proven line, or else the first one of the proven function. */
export function lineToOpen(result: TaskResult): number | undefined {
  const { place, path } = counterexampleOf(result)?.failure ?? {};
  return place && (place.line ?? path?.excerpt[0]?.firstLine ?? result.cause?.line);
}

/**
 * Completes the counterexample's place with what its recording can't know: a type error that causes it, and the line or
 * function of a failure that can't be rerun. Also fills the released fields `frame` and `cause.lines`.
 */
export function withPlace(result: TaskResult, source: string | undefined): TaskResult {
  const test = counterexampleOf(result);
  if (!test) return result;
  const { cause: _, ...withoutCause } = result;
  const cause = result.cause?.isDoubtful ? undefined : result.cause;
  const stop = stoppingPlaceOf(test, result.file);
  const proof = test.failure.finding === 'G-HIDDEN-STATE' ? 'hidden-state' : 'trial';
  const { place: found, path } = test.failure;
  const isListed = path?.excerpt[0]?.lines.some((one) => spansLine(one, stop?.line)) === true;
  const place =
    typeErrorPlaceOf({ ...withoutCause, ...(cause && { cause }) }, found) ??
    (stop && found?.kind !== 'line' && (!found || isListed) ? { ...found, ...stop } : found) ??
    (cause && { kind: 'function', proof, function: cause.function });
  const frame = stop?.line === undefined ? undefined : frameOf(test.failure, stop, stop.line, source);
  const failure: Failure = {
    ...withReliableCause(test.failure, undefined),
    ...(place && { place }),
    ...(frame && { frame }),
  };
  const line = place?.line ?? stop?.line;
  return {
    ...withoutCause,
    ...(cause && { cause: { ...cause, ...(line !== undefined && { lines: [line] }) } }),
    tests: result.tests.map((other) => (other === test ? { ...test, failure } : other)),
  };
}

function typeErrorPlaceOf({ typeSlips: [error] = [], cause }: TaskResult, found: Place | undefined): Place | undefined {
  if (!error?.isCause) return undefined;
  return { ...found, kind: 'line', proof: 'type-error', line: error.line, ...(cause && { function: cause.function }) };
}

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

function frameOf({ place, path }: Failure, { proof }: Place, line: number, source = ''): CodeFrame | undefined {
  const text = source.split(/\r\n|[\n\r\u2028\u2029]/)[line - 1] ?? '';
  if (text === '' || text.length > LINE_LENGTH_MAX) return undefined;
  const listed = path?.excerpt[0]?.lines.find((one) => spansLine(one, line));
  const note = proof === 'throw' ? 'throws' : 'was running when the time ran out';
  const notes = proof === 'endless-loop' ? (listed?.notes ?? []) : [note];
  return {
    marks: [{ line, function: (place?.line === line && place.function) || '', notes }],
    source: [{ line, text }],
  };
}

function fileNameOf(path: string): string {
  return path.replace(/^.*[/\\]/, '');
}
