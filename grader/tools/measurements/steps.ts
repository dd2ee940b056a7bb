import { parseArgs } from 'node:util';
import { shortId } from '../../grading/workbook/task-names.ts';
import type { SpeedOptions } from '../bench/speed.ts';
import { BUSY, IDLE, measureDesigns, sweepScripts } from './designs.ts';
import { measureCauses, listDiagnoses, measureMistakePairs, measureMistakes } from './diagnoses.ts';
import { measureFuzzing } from './fuzz.ts';
import { measureHits } from './hits.ts';
import { findLateFailures } from './late-failures.ts';
import type { MeasurementContext, Tally } from './measurement.ts';
import { measureRealBugs } from './real-bugs.ts';
import { measureSuites } from './suites.ts';

interface Step {
  readonly description: string;
  /** What it measures in each task, by the names in the output. */
  readonly measures: Readonly<Record<string, (context: MeasurementContext) => Promise<Tally>>>;
  /** The number of tasks in the sample. Defaults to all. */
  readonly sampleTasks?: number;
  /** Marks a step that runs only if it is named. */
  readonly isOnRequest?: true;
}

/** The steps of `npm run measure`, by the argument that selects them. */
export const STEPS: Readonly<Record<string, Step>> = {
  suites: {
    description: 'mutates the reference with Stryker, and counts the mutants that fail',
    measures: { stryker: (context) => measureSuites(context, 'stryker') },
  },
  'semantic-mutations': {
    description: 'mutates every correct design, such as by removing an await',
    measures: { semantic: (context) => measureSuites(context, 'semantic') },
  },
  'real-bugs': { description: 'grades the bugs from public reports', measures: { realBugs: measureRealBugs } },
  hints: {
    description: 'counts how often the right mistake is named',
    measures: { mistakes: measureMistakes, pairs: measureMistakePairs },
  },
  causes: { description: 'counts how often the right function is named', measures: { causes: measureCauses } },
  idle: {
    description: 'grades correct designs on new seeds',
    measures: { idle: (context) => measureDesigns(context, IDLE) },
    sampleTasks: 6,
  },
  designs: {
    description: 'grades correct designs on an overloaded machine',
    measures: { busy: (context) => measureDesigns(context, BUSY) },
    sampleTasks: 2,
  },
  fuzz: { description: 'fuzzes correct designs', measures: { fuzz: measureFuzzing }, sampleTasks: 4 },
  speed: { description: 'times every command and the site against an empty `vitest run`', measures: {} },
  scripts: {
    description: 'runs the scripted scenarios on 10,000 seeds, which takes hours',
    measures: { scripts: sweepScripts },
    isOnRequest: true,
  },
  hits: {
    description: 'lists what each scenario costs, and the bugs that it finds',
    measures: { hits: measureHits },
    isOnRequest: true,
  },
  diagnoses: {
    description: 'lists the diagnoses of generated mutants',
    measures: { diagnoses: listDiagnoses },
    isOnRequest: true,
  },
  'late-failures': {
    description: 'lists generated mutants that pass their step but fail a later one',
    measures: { lateFailures: findLateFailures },
    isOnRequest: true,
  },
};

const ON_REQUEST = Object.keys(STEPS).filter((step) => STEPS[step]?.isOnRequest);
const DEFAULT_STEPS = Object.keys(STEPS).filter((step) => !ON_REQUEST.includes(step));

export const USAGE = `npm run measure -- [step...] [task...] [--seed 1] [--limit 100] [--only text] [--against revision] [--rounds 3]

${Object.entries(STEPS)
  .map(([step, { description }]) => `  ${step.padEnd(20)}${description}`)
  .join('\n')}

These steps run only if you name them: ${ON_REQUEST.join(', ')}.
A named task is measured in depth. Without one, a seeded sample of all tasks is measured.
--seed and --limit choose the mutants for diagnoses and late-failures.
For speed, --seed chooses the inputs, --only selects the cases whose names contain a text and can be repeated,
--against also times a git revision, and --rounds sets how often a short command runs.`;

export interface MeasureArguments extends Pick<MeasurementContext, 'sample'> {
  readonly steps: readonly string[];
  /** Task ids. If there are none, the samples for MEASUREMENTS.md are measured. */
  readonly chosen: readonly string[];
  readonly speed: SpeedOptions;
}

/** Parses the arguments of `npm run measure`. Throws on an unknown name or an invalid option. */
export function parseArguments(args: readonly string[], tasks: readonly string[]): MeasureArguments {
  const { positionals, values } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      seed: { type: 'string', default: '1' },
      limit: { type: 'string', default: '100' },
      only: { type: 'string', multiple: true, default: [] },
      against: { type: 'string' },
      rounds: { type: 'string', default: '3' },
    },
  });
  const { only, against, ...numbers } = values;
  for (const [name, value] of Object.entries(numbers))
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
    speed: { seed: Number(values.seed), only, against, rounds: Number(values.rounds) },
  };
}

function isStep(word: string): boolean {
  return Object.hasOwn(STEPS, word);
}
