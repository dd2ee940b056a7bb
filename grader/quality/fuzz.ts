import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { mapInBatches } from '../harness/suite/in-batches.ts';
import { searchForFailure } from '../runner/fuzz.ts';
import { toolkitIn } from '../runner/toolkit.ts';
import { realBundle } from '../testing/workbook.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { discover } from '../workbook/discover.ts';
import { hasFuzzTargets, withFuzzTest } from '../workbook/fuzz-targets.ts';
import { gradingInputs, type MeasurementCache } from './cache.ts';
import type { DesignStats } from './designs.ts';

export const FUZZ_SECONDS = 10;
/** Each design gets its own range of seeds, none of which was used to develop the targets. */
const SEEDS = { first: 700_000_000, perDesign: 10_000_000 } as const;

/** Fuzzes the correct designs of a task, each on one core. */
export async function measureFuzzing(
  root: string,
  id: string,
  cached: MeasurementCache,
  log: (text: string) => void,
): Promise<DesignStats | undefined> {
  const task = (await discover(root)).tasks.find((one) => one.id === id);
  if (!task || !hasFuzzTargets(root, id)) return undefined;
  const designs = [...(designsIn(root, id) ?? [])];
  const inputs = [
    FUZZ_SECONDS,
    await gradingInputs(root, id),
    ...designs.map(([, file]) => readFileSync(file, 'utf8')),
  ];
  return cached(`${id}-fuzzing`, inputs.join('\n'), async () => {
    const toolkit = toolkitIn(realBundle());
    const failed: string[] = [];
    let runs = 0;
    await mapInBatches([...designs.entries()], availableParallelism(), async ([i, [name, submission]]) => {
      const endsAt = performance.now() + 1000 * FUZZ_SECONDS;
      const request = {
        root,
        toolkit,
        task: withFuzzTest({ ...task, submission }),
        workers: 1,
        firstSeed: SEEDS.first + i * SEEDS.perDesign,
        savedSeeds: [],
      };
      const isTimeUp = (): boolean => performance.now() >= endsAt;
      const { cases, failingSeed, result } = await searchForFailure({ ...request, seeds: null, isTimeUp });
      if (failingSeed !== undefined) failed.push(`${name}: seed ${failingSeed}`);
      else if (cases === 0) throw new Error(`${name} of ${id} could not be fuzzed. ${result.graderError ?? ''}`);
      runs += cases;
      if (name !== REFERENCE) return;
      // A case that the reference fails is discarded, and only a search that runs to its end reports those.
      const repeated = await searchForFailure({ ...request, seeds: cases });
      for (const { seed } of repeated.result.tasks[0]?.tests.at(-1)?.suiteFaults ?? [])
        failed.push(`${name}: seed ${seed}`);
    });
    log(`${id}: ${runs} generated cases; failures: ${failed.join(', ') || 'none'}`);
    return { designs: designs.length, tests: designs.length, runs, failed };
  });
}
