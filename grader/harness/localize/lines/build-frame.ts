import type { CodeFrame, MarkedLine } from '../findings.ts';
import { describeChange } from './interventions.ts';
import type { Hit, Observation } from './observation.ts';
import type { Intervention, Probe, ProbeHit } from './probes.ts';

/** Operands are added to a line's notes, outermost first, for as long as the notes stay within this length. */
const NOTES_LENGTH_MAX = 72;
const ACTIONS_MAX = 3;
/** A minified file would otherwise fill the report. */
const LINE_LENGTH_MAX = 400;

export interface FrameOptions {
  readonly source: readonly string[];
  /** A change with which the failing case passes. */
  readonly repair?: Intervention | undefined;
  /** For lines that ran several times, the hits whose values matter. The default is a line's last execution. */
  readonly decisiveHits: readonly ProbeHit[];
  /** Converts a turn to `MarkedLine.at`. */
  readonly timeOf: (turn: number) => number | undefined;
}

/** Annotates the chosen lines with what was observed on them. */
export function buildFrame(
  lines: readonly number[],
  { probes, hits, faultyTurn }: Observation,
  { source, repair, decisiveHits, timeOf }: FrameOptions,
): CodeFrame {
  const decisive = decisiveHits.flatMap(
    ({ probe, nth }) => hits.find((hit) => hit.probe === probe && hit.nth === nth) ?? [],
  );
  // Other lines are shown at the execution closest to the best line's, so that their values belong together.
  const anchor = decisive[0] ? hits.indexOf(decisive[0]) : hits.length;
  const marks = lines.map((line): MarkedLine => {
    const [closest = -1] = hits
      .flatMap((hit, i) => (hit.line === line ? [i] : []))
      .sort((a, b) => Math.abs(a - anchor) - Math.abs(b - anchor));
    const hit = decisive.find((one) => one.line === line) ?? hits[closest];
    const at = hit && timeOf(hit.turn);
    return {
      line,
      function: probes.find((probe) => probe.line === line)?.function ?? '',
      ...(at !== undefined && { at }),
      notes: hit ? describeExecution(executionAround(hit, hits)) : [],
    };
  });
  const context =
    lines.length === 1 ? lines.map((line) => line - 1).filter((line) => /\w/.test(source[line - 1] ?? '')) : [];
  const shown = [...lines, ...context].sort((a, b) => a - b);
  const entry = hits.find(({ turn }) => turn === (decisive[0]?.turn ?? faultyTurn))?.function;
  const repaired = repair && probes[repair.probe];
  return {
    marks,
    ...(entry !== undefined && { entry }),
    source: shown.map((line) => ({ line, text: quote(source[line - 1] ?? '') })),
    ...(repaired && {
      passesIf: `${describeSubject(repair, repaired)} on line ${repaired.line} ${describeChange(repair)}`,
    }),
  };
}

function describeSubject({ change }: Intervention, { text }: Probe): string {
  if (change === 'skip' || change === 'persist') return 'the statement';
  return text ? `\`${text}\`` : 'an expression';
}

/**
 * Returns the hits of the one execution of a line that includes `hit`. A probe that repeats starts another execution,
 * so values from different iterations of a loop or callback are never mixed.
 */
function executionAround(hit: Hit, hits: readonly Hit[]): readonly Hit[] {
  let execution: Hit[] = [];
  for (const next of hits.filter(({ line, turn }) => line === hit.line && turn === hit.turn)) {
    // A turn that resumes after an `await` begins with the end of an earlier execution, whose probes it hasn't seen.
    const last = execution.at(-1);
    const hasEnded = last?.defines !== undefined && hits[hits.indexOf(last) + 1] !== next;
    const repeated = hasEnded ? 0 : execution.findIndex(({ probe }) => probe === next.probe);
    if (repeated >= 0 && execution.includes(hit)) break;
    execution = [...(repeated < 0 ? execution : execution.slice(0, repeated)), next];
  }
  return execution;
}

function quote(line: string): string {
  return line.length > LINE_LENGTH_MAX ? `(a line of ${line.length} characters)` : line;
}

function describeExecution(hits: readonly Hit[]): readonly string[] {
  const actions = hits.flatMap(({ canAct, changes, effects }) =>
    canAct ? [...changes, ...effects].map(({ text }) => text) : [],
  );
  const outcomes = [...hits.flatMap(describeOutcome).slice(-1), ...actions.slice(0, ACTIONS_MAX)];
  const operands: string[] = [];
  for (const { kind, isOperand, text, value, defines } of hits.toReversed()) {
    if (kind === 'action' || !isOperand || text === undefined || value === undefined || defines !== undefined) continue;
    const note = `${text} = ${value}`;
    const notes = [...operands, ...outcomes];
    if (!notes.includes(note) && (notes.length === 0 || [note, ...notes].join(', ').length <= NOTES_LENGTH_MAX))
      operands.unshift(note);
  }
  return [...operands, ...outcomes];
}

function describeOutcome({ role, defines, value, isOperand, text }: Hit): readonly string[] {
  if (value === undefined) return [];
  if (defines !== undefined) return [`${defines} = ${value}`];
  if (role === undefined || (isOperand && text !== undefined)) return [];
  if (role === 'result') return [`returns ${value}`];
  return [`condition ${!['false', 'null', 'undefined', '0', 'NaN', '""'].includes(value)}`];
}
