import type { Milliseconds } from '../../node/node.ts';

/** Collects what node code prints during one step. Output beyond the limits is dropped with a note; it never fails. */

const LINES_PER_STEP_MAX = 200;
const LINE_LENGTH_MAX = 1000;

const STEP_LIMIT_NOTE = `(further output omitted: one call may print ${LINES_PER_STEP_MAX} lines)`;
const MUTED_NOTE = '(output omitted: this test has printed too much)';
const NO_OUTPUT: readonly string[] = [];

/** The source of the current step's output. */
export interface OutputSource {
  /** The node's incarnation or the call. Each has its own console counters, timers and groups. */
  readonly owner: object;
  readonly now: Milliseconds;
  /** Whether printed values are dropped without being formatted. */
  readonly isMuted: boolean;
}

let source: OutputSource = { owner: {}, now: 0, isMuted: false };
let lines: string[] = [];
let isFull = false;

export function setOutputSource(next: OutputSource): void {
  source = next;
}

export function outputSource(): OutputSource {
  return source;
}

/** Adds text to the output. `text` is not called if its result would be dropped, because formatting is slow. */
export function writeOutput(text: () => string): void {
  if (isFull) return;
  if (source.isMuted) return endWithNote(MUTED_NOTE);
  // The last line is always the unfinished one, which is empty after a newline.
  const [first = '', ...rest] = text().split('\n', LINES_PER_STEP_MAX + 2);
  const unfinished = lines.pop() ?? '';
  lines.push(unfinished.length > LINE_LENGTH_MAX ? unfinished : clipLine(unfinished + first), ...rest.map(clipLine));
  if (lineCount() > LINES_PER_STEP_MAX) endWithNote(STEP_LIMIT_NOTE);
}

export function peekOutput(): readonly string[] {
  return lines.slice(0, lineCount());
}

/** Returns and clears the output. */
export function takeOutput(): readonly string[] {
  if (lines.length === 0) return NO_OUTPUT;
  const output = peekOutput();
  lines = [];
  isFull = false;
  return output;
}

function lineCount(): number {
  return lines.at(-1) === '' ? lines.length - 1 : lines.length;
}

function endWithNote(note: string): void {
  lines = [...lines.slice(0, Math.min(lineCount(), LINES_PER_STEP_MAX)), note];
  isFull = true;
}

function clipLine(line: string): string {
  return line.length > LINE_LENGTH_MAX ? `${line.slice(0, LINE_LENGTH_MAX)}… (rest of the line omitted)` : line;
}
