import { parseArgs } from 'node:util';
import { shortId } from '../../grading/workbook/task-id.ts';
import type { MeasurementContext } from './measurement.ts';
import { STEPS } from './steps.ts';

const ON_REQUEST = Object.keys(STEPS).filter((step) => STEPS[step]?.isOnRequest);
const DEFAULT_STEPS = Object.keys(STEPS).filter((step) => !ON_REQUEST.includes(step));

export const USAGE = `npm run measure -- [step...] [task...] [--seed 1] [--limit 100]

${Object.entries(STEPS)
  .map(([step, { description }]) => `  ${step.padEnd(20)}${description}`)
  .join('\n')}

These steps run only if you name them: ${ON_REQUEST.join(', ')}.
A named task is measured in depth. Without one, a seeded sample of all tasks is measured.
--seed and --limit choose the mutants for diagnoses and late-failures.`;

export interface MeasureArguments extends Pick<MeasurementContext, 'sample'> {
  readonly steps: readonly string[];
  /** Task ids. If there are none, the samples for MEASUREMENTS.md are measured. */
  readonly chosen: readonly string[];
}

/** Parses the arguments of `npm run measure`. Throws on an unknown name or an invalid option. */
export function parseArguments(args: readonly string[], tasks: readonly string[]): MeasureArguments {
  const { positionals, values } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { seed: { type: 'string', default: '1' }, limit: { type: 'string', default: '100' } },
  });
  for (const [name, value] of Object.entries(values))
    if (!/^[1-9]\d*$/.test(value)) throw new Error(`--${name} must be a positive integer.`);
  const words = positionals.map((word) => tasks.find((id) => shortId(id) === word) ?? word);
  const steps = words.filter(isStep);
  const chosen = words.filter((word) => !isStep(word));
  const unknown = chosen.find((word) => !tasks.includes(word));
  if (unknown !== undefined) throw new Error(`Unknown argument “${unknown}”. Name a task or a step.\n\n${USAGE}`);
  return {
    steps: steps.length > 0 ? steps : DEFAULT_STEPS,
    chosen,
    sample: { seed: Number(values.seed), limit: Number(values.limit) },
  };
}

function isStep(word: string): boolean {
  return Object.hasOwn(STEPS, word);
}
