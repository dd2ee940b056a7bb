import type { ExecutedLine } from './executed-lines.ts';
import { spansLine } from './statements.ts';

/*
 * A line's distance says how directly it bears on the outcome. It starts from facts: where the call ended, what it
 * changed and sent, and which fields the failure names. From there it spreads to the conditions before a line, to the
 * lines that wrote what it reads, and into the helpers that it calls. Reads and writes are matched by name.
 */

const DISTANCE = {
  evidence: -1,
  ending: 0,
  namedField: 0,
  wait: 1,
  action: 2,
  end: 3,
  condition: 4,
  other: 6,
} as const;
/** The distance that each kind of link adds. */
const LINK = { value: 1, condition: 1, helper: 1.5, caller: 1.5 } as const;
/** Added for a line that only passes control on, or has no value to show. */
const PLUMBING = 3;
/** Added for the calls beside the main one in the same event. */
const OTHER_CALL = 1.5;
/** Only the end of a longer path is ranked. */
const LINES_MAX = 1500;

/** What else is known about the failure. */
export interface Clues {
  /** The lines that threw, or where a change repairs the failure. */
  readonly markedLines: readonly number[];
  /** The names in the failure's description, written like those of `Statement.writes`. */
  readonly words: ReadonlySet<string>;
  /** The function that behaves differently from the reference. */
  readonly function: string | undefined;
}

/** Returns one execution of each line of a turn's path, the most relevant first. */
export function rankLines(path: readonly ExecutedLine[], turn: number, clues: Clues): readonly ExecutedLine[] {
  const lines = path.filter(({ kind }) => kind !== 'entry').slice(-LINES_MAX);
  const inTurn = lines.filter((line) => line.turn === turn);
  const main = mainCallOf(inTurn.length > 0 ? inTurn : lines, clues);
  const ofMain = lines.filter((line) => line.root === main && !isPlainEnd(line));
  const endings = [
    ofMain.findLast(({ depth }) => depth === 0),
    ofMain.findLast((line) => line.turn === turn && !isInQuery(line)),
  ];
  const links = linksOf(lines);
  const distances = new Map<ExecutedLine, number>();
  const queue = lines.map((line): Link => [
    line,
    Math.min(
      initialDistance(line, clues) + (line.root === main ? 0 : OTHER_CALL),
      endings.includes(line) ? DISTANCE.ending : Infinity,
    ),
  ]);
  for (const [line, distance] of queue) {
    if (distance >= (distances.get(line) ?? Infinity)) continue;
    distances.set(line, distance);
    for (const [other, length] of links.get(line) ?? []) queue.push([other, distance + length]);
  }
  const callers = new Set(lines.map(({ caller }) => caller));
  const scoreOf = (line: ExecutedLine): number => {
    const distance = distances.get(line) ?? Infinity;
    const delegates =
      callers.has(line) &&
      !line.outcomes.has('acts') &&
      (line.kind === 'action' || (line.kind === 'return' && line.notes.length <= 1));
    const isPlumbing =
      delegates ||
      line.kind === 'subject' ||
      (line.notes.length === 0 && line.kind === 'definition' && line.reads.size > 0);
    return distance + (isPlumbing && distance >= 0 ? PLUMBING : 0);
  };
  // Leave out calls that only read a value, such as the supplied code's calls for a server's status.
  const relevantCalls = new Set(
    lines
      .filter((line) => line.outcomes.has('acts') || line.kind === 'condition' || initialDistance(line, clues) < 0)
      .map(({ root }) => root),
  );
  // Of a loop over the servers, the iteration for one that the failure names is the best.
  const mentions = ({ notes, times }: ExecutedLine): number =>
    Number(times > 1 && nodeNamesIn(notes).some((name) => clues.words.has(name)));
  const sorted = lines
    .filter(({ kind, root }) => root === main || (kind !== 'end' && relevantCalls.has(root)))
    .sort((a, b) => scoreOf(a) - scoreOf(b) || mentions(b) - mentions(a) || b.index - a.index);
  const seen = new Set<number>();
  return sorted.filter(({ line }) => !seen.has(line) && seen.add(line));
}

/** Returns the ids of the servers and clients in some notes, each after a dot like a field's name. */
export function nodeNamesIn(notes: readonly string[]): readonly string[] {
  return (
    notes
      .join()
      .match(/\b[SC]\d+\b/g)
      ?.map((id) => `.${id}`) ?? []
  );
}

/** An event may call several functions, such as a handler and then a query of the status. */
function mainCallOf(lines: readonly ExecutedLine[], clues: Clues): number | undefined {
  const main =
    lines.findLast(({ outcomes }) => outcomes.has('throws')) ??
    lines.findLast((line) => line.function === clues.function) ??
    lines.find(({ outcomes }) => outcomes.has('acts')) ??
    lines[0];
  return main?.root;
}

/** A closing brace says nothing about the outcome, and neither does the `return undefined` that stands for one. */
function isPlainEnd({ kind, notes }: ExecutedLine): boolean {
  return kind === 'end' || (kind === 'return' && notes.join() === 'returns undefined');
}

/** Whether the line is in a helper that computes a value for a condition or a variable. */
function isInQuery({ caller }: ExecutedLine): boolean {
  return (
    caller !== undefined &&
    ((caller.statements.length === 1 && caller.kind !== 'action' && caller.kind !== 'return') || isInQuery(caller))
  );
}

function initialDistance(
  { line, lastLine, kind, depth, remark, outcomes, writes }: ExecutedLine,
  clues: Clues,
): number {
  const isMarked = clues.markedLines.some((marked) => spansLine({ line, lastLine }, marked));
  if (isMarked || remark !== undefined || outcomes.has('throws')) return DISTANCE.evidence;
  if ([...writes].some((name) => clues.words.has(name))) return DISTANCE.namedField;
  if (outcomes.has('waits')) return DISTANCE.wait;
  if (outcomes.has('acts')) return DISTANCE.action;
  if (kind === 'end' || (kind === 'return' && depth === 0)) return DISTANCE.end;
  return depth + (kind === 'condition' ? DISTANCE.condition : DISTANCE.other);
}

type Link = readonly [to: ExecutedLine, distance: number];

function linksOf(lines: readonly ExecutedLine[]): ReadonlyMap<ExecutedLine, readonly Link[]> {
  const links = new Map<ExecutedLine, Link[]>();
  const writers = new Map<string, ExecutedLine>();
  const definitions = new Map<string, ExecutedLine>();
  const lastConditions = new Map<number, ExecutedLine>();
  const lastOfCalls = new Map<number, ExecutedLine>();
  const link = (to: ExecutedLine | undefined, distance: number): readonly Link[] => (to ? [[to, distance]] : []);
  for (const line of lines) {
    const keyOf = (name: string): string => (name.startsWith('.') ? name : `${line.function} ${name}`);
    links.set(line, [
      ...[...line.reads].flatMap((name) => link(writers.get(keyOf(name)), LINK.value)),
      // A counter's first value matters as much as its last step.
      ...[...line.reads].flatMap((name) => link(definitions.get(keyOf(name)), LINK.value)),
      ...link(lastConditions.get(line.call), LINK.condition),
      ...link(line.caller, LINK.caller),
    ]);
    for (const name of line.writes) writers.set(keyOf(name), line);
    if (line.kind === 'definition') for (const name of line.writes) definitions.set(keyOf(name), line);
    if (line.kind === 'condition') lastConditions.set(line.call, line);
    lastOfCalls.set(line.call, line);
  }
  for (const last of lastOfCalls.values()) if (last.caller) links.get(last.caller)?.push([last, LINK.helper]);
  return links;
}
