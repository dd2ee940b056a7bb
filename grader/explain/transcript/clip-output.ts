import type { TraceEvent } from '../../harness/trace/events.ts';

/** Returns the event with at most `linesMax` printed lines, followed by the number of the others. */
export function withClippedOutput(event: TraceEvent, linesMax: number): TraceEvent {
  // A note in place of a single line would save nothing.
  if (event.kind !== 'step' || event.output.length <= linesMax + 1) return event;
  const note = `(${event.output.length - linesMax} more lines, shown by grade replay)`;
  return { ...event, output: [...event.output.slice(0, linesMax), note] };
}

/** Returns the event with its prints joined and cut to `lengthMax` characters. */
export function withOutputOnOneLine(event: TraceEvent, lengthMax: number): TraceEvent {
  if (event.kind !== 'step' || event.output.length === 0) return event;
  const line = event.output.map((one) => one.trim()).join(' ');
  return { ...event, output: [line.length > lengthMax ? `${line.slice(0, lengthMax)}…` : line] };
}

export function withoutOutput(event: TraceEvent): TraceEvent {
  return event.kind === 'step' && event.output.length > 0 ? { ...event, output: [] } : event;
}
