import { describeLink, describeWait } from '../chain/describe-link.ts';
import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { isComputedCall, isPassedCheck, passesOn, type Link, type ReachedLink } from '../chain/link.ts';
import { createsOnDemand } from '../chain/links-of.ts';
import { spansLine } from '../path/statements.ts';
import type { ListedLine } from './listed-line.ts';

/** The number of key lines: those nearest to the wrong value. They show their operands, and are folded last. */
const KEY_LINES = 5;
/** A key line is at most this far from the wrong value. */
const DISTANCE_MAX = 3;
/** The number of nearest lines that may show a different iteration of a loop from the other lines. */
const ANY_ITERATION_LINES = 2;
/** A helper's lines are listed if it contains one of this many nearest lines. */
const OPENING_LINES = 8;
const OPENING_LINES_MIN = 4;
/** A passed check whose note is longer than this shows only that its condition is false. */
const CHECK_NOTE_LENGTH_MAX = 80;

export interface ListingOptions {
  readonly source: readonly string[];
  /** The functions that are never opened, because the failure doesn't need them. */
  readonly closed: readonly string[];
}

/**
 * Lists a call as the learner wrote it: in the order of the source, and each line once. A helper's lines follow its call
 * if one of the `links` lies in it. Their order gives the lines their ranks, and chooses among repeated executions.
 */
export function listCall(
  graph: ExecutionGraph,
  entry: Step,
  links: readonly ReachedLink[],
  { source, closed }: ListingOptions,
): readonly ListedLine[] {
  const indentOf = (line: number): number => (source[line - 1] ?? '').search(/\S/);
  const inside = graph.stepsInside(entry);
  const isOpen = ({ call, statement, caller }: Step): boolean =>
    call === entry.call || (!closed.includes(statement.function) && caller !== undefined && isOpen(caller));
  const all = links.filter(({ step }) => isInside(step, entry) && hasLine(step) && isOpen(step));
  const needed = [...all.filter((link) => !isTrivial(link)), ...all.filter(isTrivial)].filter(
    ({ step }, i, list) => list.findIndex((other) => lineOf(other.step) === lineOf(step)) === i,
  );
  const keyCount =
    needed.slice(0, KEY_LINES).findLastIndex(({ distance, isOutcome }) => distance <= DISTANCE_MAX && !isOutcome) + 1;
  const leading = needed.filter((link) => !isTrivial(link)).slice(0, OPENING_LINES);
  const nearCount = Math.max(keyCount, leading.findLastIndex(({ isOutcome }) => !isOutcome) + 1);
  // What else the call did is worth opening a helper only if little is known about the wrong value.
  const openingCount = Math.min(leading.length, Math.max(nearCount, OPENING_LINES_MIN));
  const opened = new Set([entry.statement.function]);

  /** A callback belongs to the function in which it is written. */
  const frameOf = (step: Step): number =>
    step.call !== entry.call && step.caller?.statement.function === step.statement.function
      ? frameOf(step.caller)
      : step.call;
  /** Returns the step itself, or the one of that frame which called its helper. */
  const stepIn = (frame: number, step: Step | undefined): Step | undefined =>
    !step || frameOf(step) === frame ? step : stepIn(frame, step.caller);

  const listFrame = (frame: number, depth: number, margin: number): readonly ListedLine[] => {
    const steps = inside.filter((step) => frameOf(step) === frame && hasLine(step));
    const ranked = needed.flatMap((link, rank) => {
      const step = stepIn(frame, link.step);
      return step ? { link, rank, step, line: lineOf(step) } : [];
    });
    const indents = [...new Set(steps.map((step) => indentOf(lineOf(step))))];
    const anchor = ranked[0]?.step.index ?? Infinity;
    return [...new Set(steps.map(lineOf))]
      .sort((a, b) => a - b)
      .flatMap((line) => {
        const executions = steps.filter((step) => lineOf(step) === line && !isInlineCallback(step));
        const onLine = ranked.filter((one) => one.line === line);
        const current = executions.findLast(({ index }) => index <= anchor) ?? executions[0];
        // The values of another iteration would be taken for those of the one that matters.
        const own = onLine.find(
          ({ link: { step }, rank }) =>
            executions.includes(step) && (rank < ANY_ITERATION_LINES || !isOtherExecution(step, current)),
        );
        const step = own?.step ?? current;
        if (!step) return [];
        const repeats = executions.filter(({ statement }) => statement === step.statement);
        const text = own ? describeLink(graph, own.link) : { line, note: undefined };
        const isWordy =
          own !== undefined && isPassedCheck(own.link) && (text.note?.length ?? 0) > CHECK_NOTE_LENGTH_MAX;
        const isKey = own !== undefined && own.rank < keyCount && !isWordy;
        const hasValues = onLine.length > 0 || repeats.length === 1;
        const note = isKey ? text.note : hasValues ? briefNote(graph, step, source) : undefined;
        // A loop's last check is listed above the values of an iteration that passed it.
        const isLoopEnd = repeats.length > 1 && step.statement.isLoop === true && step.isTruthy === false;
        const isRepeated =
          isLoopEnd ||
          isOtherExecution(step, current) ||
          (own === ranked[0] && repeats.length > 1 && step.actions.length === 0);
        const listed: ListedLine = {
          step,
          line: text.line,
          note,
          depth: margin + indents.filter((indent) => indent < indentOf(line)).length,
          rank: rankOf(depth === 0 ? onLine[0]?.rank : own?.rank, depth, nearCount, needed.length),
          ...(!isKey && !graph.isInterrupted(step) && { isContext: true }),
          ...(isRepeated && { repeat: [repeats.indexOf(step) + 1, repeats.length] }),
        };
        return [
          listed,
          ...onLine
            .filter(({ rank }) => rank < openingCount)
            .flatMap(({ link }) => listHelper(link.step, frame, depth + 1, listed.depth + 1)),
        ];
      });
  };

  /** Lists the helper that a frame called, and in which a step ran, unless another of its calls is listed. */
  const listHelper = (step: Step, frame: number, depth: number, margin: number): readonly ListedLine[] => {
    if (frameOf(step) === frame || !step.caller) return [];
    if (frameOf(step.caller) !== frame) return listHelper(step.caller, frame, depth, margin);
    if (opened.has(step.statement.function)) return [];
    opened.add(step.statement.function);
    return listFrame(step.call, depth, margin);
  };

  return listFrame(entry.call, 0, 0).map((line, i, lines) =>
    repeatsValue(line, lines[i - 1]) ? { ...line, note: briefNote(graph, line.step, source) } : line,
  );
}

/** Whether a condition's note would only give the variable that the line above has just defined and shown. */
function repeatsValue({ step, note, repeat }: ListedLine, above: ListedLine | undefined): boolean {
  const { kind, reads } = step.statement;
  if (kind !== 'condition' || reads.length !== 1 || note !== step.summary || repeat || !above?.note) return false;
  const { statement, summary, call } = above.step;
  return (
    call === step.call &&
    above.note === summary &&
    statement.kind === 'definition' &&
    statement.variables?.[0] === reads[0]
  );
}

/** After the nearest lines come the others of the function itself, by which a reader recognizes it, and then its helpers'. */
function rankOf(position: number | undefined, depth: number, nearCount: number, count: number): number {
  if (position !== undefined && position < nearCount) return position;
  return nearCount + (position ?? count) + depth * (count + 1);
}

/** Whether a step only hands a value on, or only calls the helper in which something happens. */
function isTrivial(link: Link): boolean {
  const { step, isOccurrence, note } = link;
  if (isOccurrence && step.statement.kind === 'action' && note === undefined) return !isComputedCall(step);
  return passesOn(link) || createsOnDemand(step.statement);
}

function isOtherExecution(step: Step, current: Step | undefined): boolean {
  return step !== current && step.statement === current?.statement;
}

function hasLine({ statement: { kind } }: Step): boolean {
  return kind !== 'entry' && kind !== 'end';
}

function isInlineCallback({ caller, statement }: Step): boolean {
  return caller !== undefined && caller.statement !== statement && spansLine(caller.statement, statement.line);
}

/** A callback that is written inside a statement's lines has no line of its own. */
function lineOf(step: Step): number {
  return step.caller && isInlineCallback(step) ? lineOf(step.caller) : step.statement.line;
}

/** Says only which way a branch went, or what a statement did. */
function briefNote(graph: ExecutionGraph, step: Step, source: readonly string[]): string | undefined {
  const { statement, isTruthy, changes, actions } = step;
  if (graph.isInterrupted(step)) return describeWait(step);
  const [effect] = [...changes, ...actions.filter(({ kind }) => kind !== 'persist')];
  if (statement.kind !== 'condition' || isTruthy === undefined) return effect?.text;
  // After `if (…) return;`, a bare `false` would read as the result.
  return source[statement.lastLine - 1]?.trimEnd().endsWith('{') ? String(isTruthy) : `condition is ${isTruthy}`;
}
