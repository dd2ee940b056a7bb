import { readFileSync } from 'node:fs';
import { readAllMutants } from '../../authoring/mutant-files.ts';
import { applyMutant } from '../../authoring/mutant.ts';
import type { TaskResult } from '../../results/model.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { designsIn, REFERENCE } from '../../workbook/designs-in.ts';
import { gradeVariants } from './grade-variants.ts';
import type { MeasurementContext, Tally } from './measurement.ts';

/** The search was not developed on these seeds. */
const FIRST_SEED = 80_000_000;

/** Runs only the searches of `whole-raft`'s grading on each mutant, and lists the events until its first failure. */
export async function measureSearch({ root, task }: MeasurementContext): Promise<Tally<'bugs' | 'found'>> {
  const variants: Variant[] = [];
  for (const mutant of task.id === 'whole-raft' ? await readAllMutants(root, task.id) : []) {
    // Mutants with `killedBy` are meant for scripted tests, and there are hundreds of them.
    if ('killedBy' in mutant) continue;
    const { design = REFERENCE } = mutant;
    const mutated = await applyMutant(readFileSync(designsIn(root, task.id)?.get(design) ?? '', 'utf8'), mutant);
    if ('problem' in mutated) throw new Error(mutated.problem);
    variants.push({
      name: `${design}, ${'mistake' in mutant ? mutant.mistake : mutant.about}`,
      task: task.id,
      code: mutated.code,
    });
  }
  const options = { firstSeed: FIRST_SEED, onlySearches: true, untilFailure: true } as const;
  const events = (variants.length > 0 ? await gradeVariants(root, variants, options) : []).map(eventsUntilFailure);
  return {
    counts: { bugs: variants.length, found: events.filter((count) => count !== undefined).length },
    findings: variants.map(({ name }, i) => `${name}: ${events[i] === undefined ? 'missed' : `${events[i]} events`}`),
  };
}

function eventsUntilFailure({ tests }: TaskResult): number | undefined {
  const failure = tests.find((test) => test.failure)?.failure;
  return failure && tests.reduce((sum, { events }) => sum + events, failure.events ?? 0);
}
