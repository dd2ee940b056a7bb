import type { RunTranscript } from '../../../explain/run-transcript.ts';
import { timeColumn } from '../../../explain/transcript/event-log.ts';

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
