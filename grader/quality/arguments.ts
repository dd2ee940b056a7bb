import { parseArgs } from 'node:util';
import { shortId } from '../workbook/task-id.ts';
import type { Sample } from './diagnoses.ts';

const MEASUREMENTS = ['suites', 'semantic-mutations', 'hints', 'causes', 'designs', 'idle', 'fuzz', 'scripts', 'speed'];
/**
 * The steps that can be selected. `diagnoses` only prints a listing, and `page` only regenerates PROOF.md. Neither runs
 * by default.
 */
const STEPS = [...MEASUREMENTS, 'diagnoses', 'page'];
const DEPRECATED_NAMES = new Map([['slips', 'semantic-mutations']]);

export interface ProofArguments {
  /** The selected steps. */
  readonly parts: readonly string[];
  /** Task ids and benchmark names; empty selects all. */
  readonly chosen: readonly string[];
  readonly sample: Sample;
}

/**
 * Parses the arguments of `npm run proof`, which measures the grader's quality. Throws on an unknown name or an invalid
 * option.
 */
export function parseArguments(
  args: readonly string[],
  tasks: readonly string[],
  benchmarks: readonly string[],
): ProofArguments {
  const { positionals, values } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { seed: { type: 'string', default: '1' }, limit: { type: 'string', default: '100' } },
  });
  for (const [name, value] of Object.entries(values))
    if (!/^[1-9]\d*$/.test(value)) throw new Error(`--${name} must be a positive integer.`);
  const words = positionals.map(
    (word) => DEPRECATED_NAMES.get(word) ?? tasks.find((id) => shortId(id) === word) ?? word,
  );
  const parts = words.filter((word) => STEPS.includes(word));
  const chosen = words.filter((word) => !STEPS.includes(word));
  const unknown = chosen.find((word) => !tasks.includes(word) && !benchmarks.includes(word));
  if (unknown !== undefined)
    throw new Error(
      `Unknown argument “${unknown}”. Expected a task, a benchmark (${benchmarks.join(', ')}) or one of: ${STEPS.join(', ')}.`,
    );
  return {
    parts: parts.length > 0 ? parts : MEASUREMENTS,
    chosen,
    sample: { seed: Number(values.seed), limit: Number(values.limit) },
  };
}
