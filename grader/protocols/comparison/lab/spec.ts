import { isRecord } from '../../../harness/kernel/plain.ts';
import { clip, valueText } from '../../../harness/protocol/value-text.ts';
import { stacks, usualTuning, type RunSpec } from '../lab.ts';

interface Range {
  readonly from: number;
  readonly to: number;
  readonly isInteger?: true;
}

const integers = (from: number, to: number): Range => ({ from, to, isInteger: true });

/** The allowed range of each request field, keyed by its path. */
const ranges: Readonly<Record<string, Range>> = {
  n: integers(3, 9),
  'workload.entries': integers(1, 60),
  'workload.everyMs': integers(10, 500),
  'faults.loss': { from: 0, to: 0.3 },
  'faults.uncommitted': integers(0, 20),
  'tuning.batch': integers(1, 16),
  'tuning.patience': { from: 0.5, to: 4 },
  'tuning.delayMs': integers(2, 30),
  'tuning.writeMs': integers(0, 30),
  seed: integers(0, Number.MAX_SAFE_INTEGER),
};

/**
 * Validates the submission's request for a simulation run and fills in defaults. Returns an error message if it is
 * invalid.
 */
export function readSpec(request: unknown): RunSpec | string {
  if (!isRecord(request)) return 'a run spec must be an object { stack, n, workload, faults, seed, tuning? }';
  const withDefaults = {
    ...request,
    tuning: { ...usualTuning, ...(request['tuning'] as object | undefined) },
  } as Record<string, unknown>;
  const stack = stacks.find((name) => name === withDefaults['stack']);
  if (stack === undefined)
    return `stack must be ${stacks.map((name) => `'${name}'`).join(' or ')}; got ${formatValue(withDefaults['stack'])}`;
  for (const [path, range] of Object.entries(ranges)) {
    const value = getPath(withDefaults, path);
    if (!isInRange(range, value))
      return `${path} must be a ${range.isInteger ? 'whole ' : ''}number from ${range.from} to ${range.to}; got ${formatValue(value)}`;
  }
  const number = (path: string): number => getPath(withDefaults, path) as number;
  return {
    stack,
    n: number('n'),
    workload: { entries: number('workload.entries'), everyMs: number('workload.everyMs') },
    faults: { loss: number('faults.loss'), uncommitted: number('faults.uncommitted') },
    tuning: {
      batch: number('tuning.batch'),
      patience: number('tuning.patience'),
      delayMs: number('tuning.delayMs'),
      writeMs: number('tuning.writeMs'),
    },
    seed: number('seed'),
  };
}

function getPath(value: unknown, path: string): unknown {
  let found = value;
  for (const key of path.split('.')) found = isRecord(found) ? found[key] : undefined;
  return found;
}

function isInRange({ from, to, isInteger }: Range, value: unknown): boolean {
  return typeof value === 'number' && value >= from && value <= to && (isInteger !== true || Number.isInteger(value));
}

function formatValue(value: unknown): string {
  return value === undefined ? 'nothing' : clip(valueText(value), 60);
}
