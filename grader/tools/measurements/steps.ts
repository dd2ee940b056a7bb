import { measureCauses } from './causes.ts';
import { BUSY, IDLE, measureDesigns } from './designs.ts';
import { listDiagnoses } from './diagnoses.ts';
import { measureFuzzing } from './fuzz.ts';
import { measureMistakePairs, measureMistakes } from './hints.ts';
import { measureHits } from './hits.ts';
import { findLateFailures } from './late-failures.ts';
import type { MeasurementContext, Tally } from './measurement.ts';
import { measureRealBugs } from './real-bugs.ts';
import { sweepScripts } from './scripts.ts';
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
  speed: { description: 'times commands against an empty `vitest run`', measures: {} },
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
