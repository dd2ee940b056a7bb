import type { Place } from '../../explain/findings.ts';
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
