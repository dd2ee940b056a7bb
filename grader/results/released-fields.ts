import { spansLine } from '../harness/localize/recorder/statements.ts';
import type { CodeFrame, Place } from '../harness/suite/outcome.ts';
import { counterexampleOf } from './counterexample.ts';
import type { TaskResult } from './model.ts';
import { stoppingPlaceOf } from './place.ts';

/** A minified file would otherwise fill the report. */
const LINE_LENGTH_MAX = 400;

const STOP_NOTES: Readonly<Partial<Record<Place['proof'], string>>> = {
  'throw': 'throws',
  'endless-loop': 'this loop never ends',
  'timeout': 'was running when the time ran out',
};

/**
 * Derives the fields in which earlier releases reported a place: `frame`, `cause.lines`, and the `cause` of an endless
 * loop. This is the last step of a diagnosis.
 */
export function withReleasedFields(result: TaskResult, source = ''): TaskResult {
  const test = counterexampleOf(result);
  if (!test) return result;
  const { place, path } = test.failure;
  const stop = stoppingPlaceOf(test, result.file);
  const listing = path?.excerpt.find(({ lines }) => lines.some((one) => spansLine(one, stop?.line)));
  const frame = stop && frameOf(stop, listing?.functions[0] ?? '', source);
  const firstLine = path?.excerpt[0]?.firstLine;
  const looping = place?.proof === 'endless-loop' ? place.function : undefined;
  const ofLoop =
    looping === undefined ? undefined : { function: looping, ...(firstLine !== undefined && { line: firstLine }) };
  const cause = result.cause ?? ofLoop;
  const line = place?.line ?? stop?.line;
  const failure = { ...(ofLoop && { cause: ofLoop }), ...test.failure, ...(frame && { frame }) };
  return {
    ...result,
    ...(cause && { cause: { ...cause, ...(line !== undefined && { lines: [line] }) } }),
    tests: result.tests.map((other) => (other === test ? { ...test, failure } : other)),
  };
}

function frameOf({ proof, line = 0 }: Place, name: string, source: string): CodeFrame | undefined {
  const text = source.split(/\r\n|[\n\r\u2028\u2029]/)[line - 1] ?? '';
  if (text === '' || text.length > LINE_LENGTH_MAX) return undefined;
  return { marks: [{ line, function: name, notes: [STOP_NOTES[proof] ?? ''] }], source: [{ line, text }] };
}
