import { isEqual } from '../../harness/kernel/plain.ts';
import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { createsOnDemand } from '../chain/follow-links.ts';
import {
  describeLink,
  describeWait,
  isComputedCall,
  isPassedCheck,
  passesOn,
  type Link,
  type ReachedLink,
} from '../chain/link.ts';
import { joinNotes } from '../recorder/call-path.ts';
import { JAVASCRIPT_ERRORS } from '../recorder/javascript-errors.ts';
import { spansLine } from '../recorder/statements.ts';
import { choosePass, type Pass } from './choose-pass.ts';
import type { FoundWrite } from './find-writes.ts';
import type { ListedLine } from './listed-line.ts';

/** The number of key lines: those nearest to the wrong value. They show their operands, and are folded last. */
const KEY_LINES = 5;
/** A key line is at most this far from the wrong value. */
const DISTANCE_MAX = 3;
const HELPERS_MAX = 2;
/** A listed helper's call and a line with a pitfall are kept, except where only two lines fit. */
const CALLER_RANK_MIN = 2;
/** A helper is listed only if it contains one of this many nearest lines. */
const OPENING_LINES = 8;
const OPENING_LINES_MIN = 4;
/** A passed check whose note is longer than this shows only that its condition is false. */
const CHECK_NOTE_LENGTH_MAX = 80;

/** One pass through one function, in the order of the source. */
export interface Listing {
  readonly entry: Step;
  readonly lines: readonly ListedLine[];
}

export interface ListingOptions {
  readonly source: readonly string[];
  /** The functions that are never listed as helpers, because the failure doesn't need them. */
  readonly closed: readonly string[];
}

/** The links that lie on the chosen passes, one for each line, the nearest first. */
interface Ranking {
  readonly links: readonly ReachedLink[];
  readonly keyCount: number;
  /** The links after this many only explain what else the call did. */
  readonly nearCount: number;
}

/** Lists a call, and then the helpers that are nearest to the failure. The order of `links` chooses their passes. */
export function listCall(
  graph: ExecutionGraph,
  entry: Step,
  links: readonly ReachedLink[],
  { source, closed }: ListingOptions,
): readonly Listing[] {
  const inCall = links.filter(({ step }) => isInside(step, entry) && hasLine(step));
  const ordered = [...inCall.filter((link) => !isTrivial(link)), ...inCall.filter(isTrivial)];
  const ranks = new Map<Step, number>();
  for (const [rank, link] of ordered.entries())
    for (let step: Step | undefined = link.step; step && !ranks.has(step); step = step.caller) ranks.set(step, rank);
  const passes = new Map<Step, Pass>();
  const passOf = (frame: Step): Pass =>
    passes.getOrInsertComputed(frame, () => choosePass(graph, frame, (step) => ranks.get(step) ?? Infinity));
  /** Returns the first step of the function's call in which a step ran. A callback belongs to the function around it. */
  const frameOf = (step: Step): Step => {
    const [first = step] = graph.stepsOfCall(step.call);
    const outer = first !== entry && step.caller ? frameOf(step.caller) : undefined;
    return outer?.statement.function === step.statement.function && outer.statement !== first.statement ? outer : first;
  };
  const isOnPass = (step: Step): boolean => {
    const frame = frameOf(step);
    if (!passOf(frame).steps.includes(step)) return false;
    return frame === entry || (!closed.includes(frame.statement.function) && isOnPass(frame.caller as Step));
  };
  const onPass = ordered.filter(({ step }) => isOnPass(step));
  /** A helper with a single line only acts for its callers. */
  const isInWorker = (step: Step): boolean =>
    frameOf(step) !== entry && passOf(frameOf(step)).steps.filter(hasLine).length > 1;
  const ranking = rank(withLastAction(onPass, isInWorker), (step) => frameOf(step) !== entry);
  const frames = [entry, ...linksToOpen(ranking).map(({ step }) => frameOf(step))]
    .filter((frame, i, all) => all.findIndex(({ statement }) => statement === frame.statement) === i)
    .slice(0, HELPERS_MAX + 1)
    .sort((a, b) => a.index - b.index);
  return frames.map((frame) => ({
    entry: frame,
    lines: listPass(graph, passOf(frame), ranking, source, frames),
  }));
}

/**
 * If something is missing, the guard that came closest may be harmless, because no line does it at all. That line would
 * stand in the helper that acted last, so its action moves up.
 */
function withLastAction(links: readonly ReachedLink[], isInWorker: (step: Step) => boolean): readonly ReachedLink[] {
  const [first, ...rest] = links;
  const action = rest.find(({ step, isOutcome }) => isOutcome && step.outcome === 'acts' && isInWorker(step));
  if (!first?.skipped || !action || rest.slice(0, KEY_LINES).some(({ step }) => step.call === action.step.call))
    return links;
  return [first, { step: action.step, distance: 1, note: action.step.changes[0]?.text }, ...rest];
}

/** Returns the links whose helpers are worth listing, the best first. */
function linksToOpen({ links, nearCount }: Ranking): readonly ReachedLink[] {
  const leading = links.filter((link) => !isTrivial(link)).slice(0, Math.max(nearCount, OPENING_LINES_MIN));
  // If something is missing, a check that let the call go on is not the reason.
  const isMissing = leading[0]?.skipped !== undefined;
  const isInPassedCheck = ({ caller }: Step): boolean =>
    caller !== undefined &&
    (isPassedCheck(leading.find(({ step }) => step === caller) ?? { step: caller }) || isInPassedCheck(caller));
  const relevant = leading.filter((link) => !(isMissing && isInPassedCheck(link.step)) && !fillsUnwantedAction(link));
  return [...links.filter(({ step }) => step.pitfall), ...relevant];
}

/** Whether a link only supplies the contents of a message that should not have been sent at all. */
function fillsUnwantedAction({ parent, step }: ReachedLink): boolean {
  if (!parent) return false;
  const isUnwanted = !parent.parent && parent.isOccurrence === true && parent.step.actions.length > 0;
  return isUnwanted ? step.caller === parent.step && !isComputedCall(parent.step) : fillsUnwantedAction(parent);
}

/** Whether a step only sends or stores what it is given. */
function onlyActs({ step }: Link): boolean {
  return step.statement.kind === 'action' && !isComputedCall(step);
}

function rank(ordered: readonly ReachedLink[], isInHelper: (step: Step) => boolean): Ranking {
  const links = ordered.filter(
    ({ step }, i) => ordered.findIndex((other) => lineOf(other.step) === lineOf(step)) === i,
  );
  const keyCount =
    links.slice(0, KEY_LINES).findLastIndex(({ distance, isOutcome }) => distance <= DISTANCE_MAX && !isOutcome) + 1;
  const leading = links.filter((link) => !isTrivial(link)).slice(0, OPENING_LINES);
  // A helper that sends or stores for its callers says less than the lines that decide or compute.
  const onlyActsInHelper = (link: Link): boolean => onlyActs(link) && isInHelper(link.step);
  const key = links.slice(0, keyCount);
  return {
    links: [
      ...key.filter((link) => !onlyActsInHelper(link)),
      ...key.filter(onlyActsInHelper),
      ...links.slice(keyCount),
    ],
    keyCount,
    nearCount: Math.max(keyCount, leading.findLastIndex(({ isOutcome }) => !isOutcome) + 1),
  };
}

function listPass(
  graph: ExecutionGraph,
  { steps: all, iterations }: Pass,
  { links, keyCount, nearCount }: Ranking,
  source: readonly string[],
  frames: readonly Step[],
): readonly ListedLine[] {
  const isEntry = all[0] === frames[0];
  const steps = all.filter((step) => hasLine(step) && !isInlineCallback(step));
  // A loop's initial value would be taken for that of a later iteration.
  const isInitializer = ({ statement, index }: Step): boolean =>
    statement.kind === 'definition' &&
    [...iterations].some(
      ([head, { nth }]) =>
        nth > 1 && index < head.index && head.statement.isLoop && head.statement.line === statement.line,
    );
  // `isInlineCallback` misses an iterator's callback, because a later statement calls it.
  const hasOwnLine = ({ depth, statement }: Step): boolean =>
    !steps.some((outer) => outer.depth < depth && spansLine(outer.statement, statement.line));
  const lines = groupByLine(steps.filter((step) => !isInitializer(step))).map((executions): ListedLine => {
    const position = links.findIndex(({ step }) => executions.includes(step));
    const link = links[position];
    // A `return` in a `forEach` is often harmless, and the other pitfalls rarely are.
    const withPitfall = executions.find(
      ({ pitfall }) => pitfall && (link !== undefined || pitfall.kind !== 'return-in-for-each'),
    );
    const step =
      link?.step ??
      withPitfall ??
      executions.findLast((one) => briefNotes(graph, one, source).length > 0) ??
      executions[0];
    const text = (link ?? withPitfall) && describeLink(graph, link ?? { step });
    const isWordy =
      link !== undefined && isPassedCheck(link) && joinNotes(text?.notes ?? []).length > CHECK_NOTE_LENGTH_MAX;
    const isKey = withPitfall !== undefined || (link !== undefined && position < keyCount && !isWordy);
    const helpers = frames.filter((frame) => executions.some((one) => isCalledBy(frame, one)));
    const calling = links.findIndex((other) => helpers.some((frame) => isInside(other.step, frame)));
    // A callback's iteration is told on its caller's line, if it has lines of its own.
    const [iteration] = [...iterations].flatMap(([head, which]) =>
      executions.includes(head) ||
      (executions.includes(head.caller as Step) && steps.some((one) => one.call === head.call && hasOwnLine(one)))
        ? which
        : [],
    );
    // After the nearest lines come the others of the function itself, by which a reader recognizes it.
    const laterRank = nearCount + (position < 0 ? links.length : position) + (isEntry ? 0 : links.length + 1);
    const ownRank = position >= 0 && position < nearCount ? position : laterRank;
    return {
      step,
      executions,
      line: text?.line ?? step.statement.line,
      notes: isKey ? (text?.notes ?? []) : iteration && step.statement.isLoop ? [] : briefNotes(graph, step, source),
      rank: Math.min(
        ownRank,
        calling < 0 ? Infinity : Math.max(calling, CALLER_RANK_MIN),
        withPitfall ? CALLER_RANK_MIN : Infinity,
      ),
      ...(!isKey && !graph.isInterrupted(step) && { isContext: true }),
      ...(withPitfall?.pitfall && { remark: JAVASCRIPT_ERRORS[withPitfall.pitfall.kind].pitfall.remark }),
      ...(helpers.length > 0 && { callsHelper: true }),
      ...(iteration && { iteration }),
    };
  });
  return lines.map((line, i) =>
    repeatsValue(line, lines[i - 1]) ? { ...line, notes: briefNotes(graph, line.step, source) } : line,
  );
}

/** Sorts steps by line, and groups those whose statements share one, as in `if (isStale) return;`. */
function groupByLine(steps: readonly Step[]): readonly (readonly [Step, ...Step[]])[] {
  const groups: [Step, ...Step[]][] = [];
  for (const step of steps.toSorted((a, b) => a.statement.line - b.statement.line)) {
    const group = groups.at(-1);
    if (group?.some(({ statement }) => spansLine(statement, step.statement.line))) group.push(step);
    else groups.push([step]);
  }
  return groups;
}

function isCalledBy({ caller }: Step, other: Step): boolean {
  return caller !== undefined && (caller === other || isCalledBy(caller, other));
}

/** Whether a condition's note would only give the variable that the line above has just defined and shown. */
function repeatsValue({ step, notes }: ListedLine, above: ListedLine | undefined): boolean {
  const { kind, reads } = step.statement;
  if (kind !== 'condition' || reads.length !== 1 || !isEqual(notes, step.summary ?? []) || !above) return false;
  const { statement, summary, call } = above.step;
  return (
    call === step.call &&
    isEqual(above.notes, summary) &&
    statement.kind === 'definition' &&
    statement.variables?.[0] === reads[0]
  );
}

/** Whether a step only hands a value on, or only calls the helper in which something happens. */
function isTrivial(link: Link): boolean {
  const { step, isOccurrence, note } = link;
  if (isOccurrence && step.statement.kind === 'action' && note === undefined) return !isComputedCall(step);
  return passesOn(link) || createsOnDemand(step.statement);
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
function briefNotes(graph: ExecutionGraph, step: Step, source: readonly string[]): readonly string[] {
  const { statement, isTruthy, changes, actions } = step;
  if (graph.isInterrupted(step)) return [describeWait(step)];
  if (statement.kind === 'item') return step.summary ?? [];
  const [effect] = [...changes, ...actions.filter(({ kind }) => kind !== 'persist')];
  if (statement.kind !== 'condition' || isTruthy === undefined) return effect ? [effect.text] : [];
  // After `if (…) return;`, a bare `false` would read as the result.
  return [source[statement.lastLine - 1]?.trimEnd().endsWith('{') ? String(isTruthy) : `condition is ${isTruthy}`];
}

export interface FailureListing extends Listing {
  /** Set for the one line of another call that threw or loops. */
  readonly stops?: true;
  /** Set for the lines around an earlier write. */
  readonly write?: FoundWrite;
  /** See `CallPath`. */
  readonly isAside?: true;
}
