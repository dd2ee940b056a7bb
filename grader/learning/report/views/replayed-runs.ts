import type { Failure } from '../../../explain/failure.ts';
import type { RunTranscript } from '../../../explain/run-transcript.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';

/**
 * A run's transcript (`own`), paired with the reference solution's for the same test, scenario (`during`) and seed.
 */
export interface ReplayedRun {
  readonly test: TestResult;
  readonly own: RunTranscript;
  readonly reference: RunTranscript | undefined;
}

export function replayedRuns({ tests }: TaskResult, reference: TaskResult | undefined): readonly ReplayedRun[] {
  return tests.flatMap((test) => {
    const referenceRuns = reference?.tests.find(({ name }) => name === test.name)?.transcripts ?? [];
    return (test.transcripts ?? []).map((own) => ({
      test,
      own,
      reference: referenceRuns.find(({ during, seed }) => during === own.during && seed === own.seed),
    }));
  });
}

/** Whether the failure's event numbers refer to this run. They don't if the failure describes a shrunk version of it. */
export function isRunOfFailure(run: RunTranscript, failure: Failure | undefined): boolean {
  return run.ending !== undefined && countRunEvents(run) === failure?.events;
}

/**
 * Returns the number of events in a run as reports number them: those of the condensed transcript (`story`) if there is
 * one, otherwise all trace events.
 */
export function countRunEvents({ story, events }: RunTranscript): number {
  return story ? Math.max(0, ...story.map(({ number = 0 }) => number)) : events;
}
