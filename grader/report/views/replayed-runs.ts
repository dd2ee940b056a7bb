import type { ToldRun } from '../../harness/suite/outcome.ts';
import type { TaskResult, TestResult } from '../../results/model.ts';

/** A run that was told in full, and the reference's run of the same test, scenario and seed. */
export interface ReplayedRun {
  readonly test: TestResult;
  readonly told: ToldRun;
  readonly reference: ToldRun | undefined;
}

export function replayedRuns({ tests }: TaskResult, reference: TaskResult | undefined): readonly ReplayedRun[] {
  return tests.flatMap((test) => {
    const others = reference?.tests.find(({ name }) => name === test.name)?.told ?? [];
    return (test.told ?? []).map((told) => ({
      test,
      told,
      reference: others.find(({ during, seed }) => during === told.during && seed === told.seed),
    }));
  });
}

/** How many events a run has, as its reports number them. */
export function eventsIn({ story, events }: ToldRun): number {
  return story ? Math.max(0, ...story.map(({ number = 0 }) => number)) : events;
}
