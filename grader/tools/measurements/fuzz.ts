import { availableParallelism } from 'node:os';
import { mapInBatches } from '../../harness/suite/in-batches.ts';
import { searchForFailure } from '../../grading/runner/fuzz.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { realBundle } from '../../testing/workbook.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';
import { hasFuzzTargets, withFuzzTest } from '../../grading/workbook/fuzz-targets.ts';
import { drawSample, type MeasurementContext, type Tally } from './measurement.ts';

const FUZZ_SECONDS = 10;
/** Each design gets its own range of seeds, none of which was used to develop the targets. */
const SEEDS = { first: 700_000_000, perDesign: 10_000_000 } as const;

/** Fuzzes the correct designs of a task, each on one core. The sample has one design. */
export async function measureFuzzing({ root, task, isSample }: MeasurementContext): Promise<Tally> {
  const { id } = task;
  const all = hasFuzzTargets(root, id) ? [...(designsIn(root, id) ?? [])] : [];
  const designs = isSample ? drawSample(all, 1, `fuzz ${id}`) : all;
  const toolkit = toolkitIn(realBundle());
  const failed: string[] = [];
  let runs = 0;
  await mapInBatches([...designs.entries()], availableParallelism(), async ([i, [name, submission]]) => {
    const endsAt = performance.now() + 1000 * FUZZ_SECONDS;
    const { cases, failingSeed, discardedSeeds, result } = await searchForFailure({
      root,
      toolkit,
      task: withFuzzTest({ ...task, submission }),
      workers: 1,
      firstSeed: SEEDS.first + i * SEEDS.perDesign,
      savedSeeds: [],
      seeds: null,
      isTimeUp: () => performance.now() >= endsAt,
    });
    if (failingSeed !== undefined) failed.push(`${name}: seed ${failingSeed}`);
    else if (cases === 0) throw new Error(`${name} of ${id} could not be fuzzed. ${result.graderError ?? ''}`);
    runs += cases;
    for (const seed of discardedSeeds) failed.push(`${name}: seed ${seed}`);
  });
  return { counts: { designs: designs.length, runs, failures: failed.length }, findings: failed };
}
