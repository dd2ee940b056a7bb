import type { Step } from './arguments.ts';
import { measureCauses } from './causes.ts';
import { BUSY, IDLE, measureDesigns } from './designs.ts';
import { tallyMutations } from './exemptions.ts';
import { measureFuzzing } from './fuzz.ts';
import { measureMistakePairs, measureMistakes } from './hints.ts';
import { measureHits } from './hits.ts';
import type { MeasurementContext, Tally } from './measurement.ts';
import { sweepScripts } from './scripts.ts';
import { gradeSemanticMutations, gradeStrykerMutations } from './suites.ts';
import { measureRealBugs } from './real-bugs.ts';

interface Measurement {
  /** The argument of `npm run measure` that selects it. */
  readonly step: Step;
  /** The number of tasks in the sample. Defaults to all. */
  readonly sampleTasks?: number;
  readonly measure: (context: MeasurementContext) => Promise<Tally>;
}

/** The measurements, by their names in the output. */
export const measurements: Readonly<Record<string, Measurement>> = {
  stryker: {
    step: 'suites',
    measure: async (context) => tallyMutations(context.root, context.task.id, await gradeStrykerMutations(context)),
  },
  semantic: {
    step: 'semantic-mutations',
    measure: async (context) => tallyMutations(context.root, context.task.id, await gradeSemanticMutations(context)),
  },
  mistakes: { step: 'hints', measure: measureMistakes },
  pairs: { step: 'hints', measure: measureMistakePairs },
  causes: { step: 'causes', measure: measureCauses },
  idle: { step: 'idle', sampleTasks: 6, measure: (context) => measureDesigns(context, IDLE) },
  busy: { step: 'designs', sampleTasks: 2, measure: (context) => measureDesigns(context, BUSY) },
  fuzz: { step: 'fuzz', sampleTasks: 4, measure: measureFuzzing },
  hits: { step: 'hits', measure: measureHits },
  realBugs: { step: 'real-bugs', measure: measureRealBugs },
  scripts: { step: 'scripts', measure: sweepScripts },
};
