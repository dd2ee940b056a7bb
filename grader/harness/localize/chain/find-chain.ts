import type { Recording } from '../path/recording.ts';
import type { Statement } from '../path/statements.ts';
import { describeLink, type LinkText } from './describe-link.ts';
import { ExecutionGraph, type Step } from './execution-graph.ts';
import { followLinks } from './follow-links.ts';
import { passesOn, type Link } from './link.ts';
import type { OriginOf } from './links-of.ts';
import { startLinks, type Lead } from './start-links.ts';

/*
 * A failure is explained as Whyline does it (Ko and Myers): from the statement that produced the wrong fact, or the
 * guard that prevented the right one, back along reads, writes, calls and messages. Supplied code is not recorded, so
 * a chain ends at it. The call that differs from the reference, or the story's deciding event, then starts a second one.
 */

/** A chain has at most `max` lines. Beyond `min`, a line's score must be at most `SCORE_MAX`. */
const LINES = { min: 3, max: 7 } as const;
const SCORE_MAX = 3.5;
/** A line's score is the cost of the path to it, adjusted by what it shows. Lower is better. */
const ADJUSTMENT = {
  oddValue: -1.5,
  inSuspectFunction: -1.5,
  earlierWrite: -1.5,
  earlierMissedWrite: -2.5,
  passesOn: 2.5,
} as const;
/** The cost at which a second chain starts. It is not needed if the first reaches its call within `reached`. */
const SECOND_CHAIN = { cause: 0.5, story: 2, reached: 3 } as const;

/** A line of a failure's explanation. */
export interface ChainLine extends LinkText {
  readonly step: Step;
  /** 0 for the line that bears most directly on the failure. */
  readonly rank: number;
}

/** Returns the few lines that led to a failure, in the order in which they produced their values. */
export function findChain(
  recording: Recording,
  statements: readonly Statement[],
  leads: readonly Lead[],
  originOf: OriginOf,
): readonly ChainLine[] {
  const graph = new ExecutionGraph(recording, statements);
  const starts = chooseStarts(graph, leads, originOf);
  const last = starts.filter(({ cost }) => cost <= SECOND_CHAIN.cause);
  const end = Math.max(...last.map(({ step }) => graph.completionOf(step)));
  const suspect = leads.find(({ source }) => source !== 'check')?.function;
  const scoreOf = (link: Link): number => {
    const { step, cost, isFromEarlierEvent, skipped } = link;
    if (link === starts[0]) return -Infinity;
    const isSuspect = graph.rootFunctionOf(step) === suspect && step.root !== starts[0]?.step.root;
    return (
      cost +
      ((step.oddity ?? step.remark) ? ADJUSTMENT.oddValue : 0) +
      (isSuspect ? ADJUSTMENT.inSuspectFunction : 0) +
      (isFromEarlierEvent ? ADJUSTMENT[skipped ? 'earlierMissedWrite' : 'earlierWrite'] : 0) +
      (passesOn(link) ? ADJUSTMENT.passesOn : 0)
    );
  };
  // An argument is computed before the helper runs.
  const positionOf = ({ step, expression }: Link): number => (expression ? step.index : graph.completionOf(step));
  const inTime = followLinks(graph, starts, originOf).filter(({ step }) => step.index <= end);
  const links = withOneExecutionPerLine(inTime)
    .filter((link) => link.step.statement.kind !== 'entry' && positionOf(link) <= end)
    .sort((a, b) => scoreOf(a) - scoreOf(b));
  const lines: (ChainLine & { readonly position: number })[] = [];
  for (const link of links) {
    if (lines.length === LINES.max || (lines.length >= LINES.min && scoreOf(link) > SCORE_MAX)) break;
    const { line, note } = describeLink(graph, link);
    const isShown = lines.some((other) => other.line === line || (other.step === link.step && other.note === note));
    if (!isShown && (note || lines.length === 0))
      lines.push({ line, note, step: link.step, rank: lines.length, position: positionOf(link) });
  }
  return lines.sort((a, b) => a.position - b.position || a.line - b.line);
}

/**
 * Keeps the execution of each line that is nearest to the fact. What only another execution depends on is dropped
 * with it, because a reader would take it for a value of the one that is shown.
 */
function withOneExecutionPerLine(cheapestFirst: readonly Link[]): readonly Link[] {
  const nearest = new Map<number, Step>();
  const kept = new Set<Link | undefined>([undefined]);
  for (const link of cheapestFirst) {
    const { step, parent } = link;
    const isShown = step.statement.kind !== 'entry' && !passesOn(link);
    const other = nearest.get(step.statement.line) ?? step;
    const isSameExecution = other === step || (other.root === step.root && other.statement !== step.statement);
    if (!kept.has(parent) || (isShown && !isSameExecution)) continue;
    if (isShown) nearest.set(step.statement.line, other);
    kept.add(link);
  }
  return cheapestFirst.filter((link) => kept.has(link));
}

/** Returns the starts of the most certain lead that has any, and those of a second one that their chain doesn't reach. */
function chooseStarts(graph: ExecutionGraph, leads: readonly Lead[], originOf: OriginOf): readonly Link[] {
  const [ofCheck = [], ofCause = [], ofStory = [], ofFallback = []] = ['check', 'cause', 'story', 'fallback'].map(
    (source) =>
      leads
        .filter((lead) => lead.source === source)
        .map((lead) => startLinks(graph, lead))
        .find((links) => links.length > 0),
  );
  const second = ofCause.length > 0 ? ofCause : ofStory;
  const [[first], [other]] = [ofCheck, second];
  if (!first || !other) return [ofCheck, second, ofFallback].find((links) => links.length > 0) ?? [];
  const isReached = followLinks(graph, ofCheck, originOf).some(
    ({ step, cost }) => cost <= SECOND_CHAIN.reached && step.root === other.step.root,
  );
  // After a guard, a later call may be the one that should have tried again.
  const isTooLate = other.step.turn > first.step.turn && !(first.skipped && second === ofCause);
  const cost = second === ofCause ? SECOND_CHAIN.cause : SECOND_CHAIN.story;
  return isReached || isTooLate
    ? ofCheck
    : [...ofCheck, ...second.map((link) => ({ ...link, cost: link.cost + cost }))];
}
