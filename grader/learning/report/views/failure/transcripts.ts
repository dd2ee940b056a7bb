import type { Failure } from '../../../../explain/failure.ts';
import type { RunTranscript } from '../../../../explain/run-transcript.ts';
import { timeColumn } from '../../../../explain/transcript/event-log.ts';
import type { TaskResult, TestResult } from '../../../../grading/results/model.ts';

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

const NUMBER_WIDTH = 6;

export interface TranscriptLine {
  /** The event's number and time, or as many spaces. */
  readonly margin: string;
  readonly text: string;
}

/** Lays out a full transcript in fixed columns, with one group of lines for each event. */
export function linesByEvent({ entries, lines }: RunTranscript): readonly (readonly TranscriptLine[])[] {
  if (!entries) return [lines.map((text) => ({ margin: '', text }))];
  return entries.map(({ number, at, text, more }) => {
    const margin = `${(number === undefined ? '' : `#${number}`).padStart(NUMBER_WIDTH)} ${timeColumn(at)}`;
    return [{ margin, text }, ...more.map((detail) => ({ margin: `${' '.repeat(margin.length)}  `, text: detail }))];
  });
}

export function transcriptAsLines(run: RunTranscript): readonly string[] {
  return linesByEvent(run).flatMap((lines) => lines.map(({ margin, text }) => margin + text));
}
