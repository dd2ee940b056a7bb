import { reachOf } from './reach.ts';
import type { SharedTests } from './binding.ts';
import { hasPassed, type PlannedSeed, type SeedResult } from './lookahead.ts';
import type { MonitoredCodeHost } from './monitored-code-host.ts';
import type { PassedRun } from './outcome.ts';

export function summarizePass({ run, again }: SeedResult): PassedRun {
  return {
    events: run.handled,
    reach: reachOf(run.trace.events),
    ...(again && { hash: run.trace.hash() }),
  };
}

/**
 * Does a test's runs from the last one backwards, for the process that goes through the test in order. Stops where the
 * two meet, or at a run that fails, prints or has a caveat, because the other process must see that for itself.
 */
export async function runBackwards(
  test: string,
  planned: readonly PlannedSeed[],
  host: MonitoredCodeHost,
  sharing: SharedTests,
): Promise<void> {
  for (const { start, ...id } of planned.toReversed()) {
    const isShared = await sharing.shareRun(test, id, async () => {
      for (const instance of [0, 1, 2] as const) if (await host.load(instance)) return undefined;
      const fork = host.fork(id.scenarioName);
      const result = await start(() => fork);
      return hasPassed(result) && !fork.hasRemarks ? summarizePass(result) : undefined;
    });
    if (!isShared) return;
  }
}
