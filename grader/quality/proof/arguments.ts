import { parseArgs } from 'node:util';
import { shortId } from '../../workbook/task-id.ts';
import type { Sample } from './diagnoses.ts';

/** The steps that run if none is named. */
const DEFAULT_STEPS = ['suites', 'semantic-mutations', 'hints', 'causes', 'designs', 'idle', 'fuzz', 'speed'] as const;
/** The steps that only print a listing. */
export const LISTINGS = ['diagnoses', 'late-failures'] as const;
/** `scripts` takes hours, `search` and `real-bugs` repeat one-time measurements, and `page` only regenerates PROOF.md. */
const STEPS = [...DEFAULT_STEPS, 'scripts', 'search', 'real-bugs', ...LISTINGS, 'page'] as const;
const DEPRECATED_NAMES = new Map([['slips', 'semantic-mutations']]);

export type Step = (typeof STEPS)[number];

export interface ProofArguments {
  readonly steps: readonly Step[];
  /** Task ids and benchmark names; if empty, the samples for PROOF.md are measured. */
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
  const steps = words.filter(isStep);
  const chosen = words.filter((word) => !isStep(word));
  const unknown = chosen.find((word) => !tasks.includes(word) && !benchmarks.includes(word));
  if (unknown !== undefined)
    throw new Error(
      `Unknown argument “${unknown}”. Expected a task, a benchmark (${benchmarks.join(', ')}) or one of: ${STEPS.join(', ')}.`,
    );
  return {
    steps: steps.length > 0 ? steps : DEFAULT_STEPS,
    chosen,
    sample: { seed: Number(values.seed), limit: Number(values.limit) },
  };
}

function isStep(word: string): word is Step {
  return STEPS.some((step) => step === word);
}
