import type { LineRole } from '../path/call-path.ts';
import type { Recording } from '../path/recording.ts';
import type { Statement } from '../path/statements.ts';
import type { Suspect } from '../slips/suspect.ts';
import { describeLink, roleOf, type LinkText } from './describe-link.ts';
import { ExecutionGraph, type Step } from './execution-graph.ts';
import { followLinks } from './follow-links.ts';
import type { Link } from './link.ts';
import type { OriginOf } from './links-of.ts';
import { placeLinks } from './place-links.ts';
import { scoreLink, type ScoringContext } from './score-link.ts';
import { startLinks, type Lead } from './start-links.ts';

/*
 * A failure is explained as Whyline does it (Ko and Myers): from the statement that produced the wrong fact, or the
 * guard that prevented the right one, back along reads, writes, calls and messages. Supplied code is not recorded, so
 * a chain ends at it. The call that differs from the reference, or the story's deciding event, then starts a second one.
 */

/** A chain has at most `max` lines. Beyond `min`, a line's score must be at most `SCORE_MAX`. */
const LINES = { min: 3, max: 7 } as const;
const SCORE_MAX = 3.75;
/** The cost at which a second chain starts. It is not needed if the first reaches its call within `reached`. */
const SECOND_CHAIN = { cause: 0.5, story: 2, reached: 3 } as const;

/** A line of a failure's explanation. */
export interface ChainLine extends LinkText {
  readonly step: Step;
  /** The first step of the grader's call that led to it. */
  readonly rootStep: Step;
  /** 0 for the line that bears most directly on the failure. */
  readonly rank: number;
  readonly role: LineRole | undefined;
}

type PlacedLine = ChainLine & { readonly position: number };

/** All the steps that a failure depends on. */
export interface Dependences extends Pick<ScoringContext, 'graph' | 'suspectFunction'> {
  /** The link that produced the fact. */
  readonly start: Link;
  /** The cheapest first. */
  readonly links: readonly Link[];
  /** After this index, only a late write matters. */
  readonly end: number;
}

/** Follows a failure back from its leads. Returns undefined if none of them leads to the submission. */
export function findDependences(
  recording: Recording,
  statements: readonly Statement[],
  leads: readonly Lead[],
  originOf: OriginOf,
): Dependences | undefined {
  const graph = new ExecutionGraph(recording, statements);
  const { starts, followed } = chooseStarts(graph, leads, originOf);
  const [start] = starts;
  if (!start) return undefined;
  const last = starts.filter(({ cost }) => cost <= SECOND_CHAIN.cause);
  const end = Math.max(...last.map(({ step }) => graph.completionOf(step)));
  const links = (followed ?? followLinks(graph, starts, originOf)).filter(
    ({ step, isLateWrite }) => step.index <= end || isLateWrite,
  );
  return { graph, start, links, end, suspectFunction: leads.find(({ source }) => source !== 'check')?.function };
}

/** Returns the few lines that led to a failure, with those of its slip, in the order in which they produced their values. */
export function chooseLines(
  { graph, start, links, end, suspectFunction }: Dependences,
  slip?: Suspect,
): readonly ChainLine[] {
  const context = { graph, start: start.step, suspectFunction };
  const candidates = [...placeLinks(links)]
    .map(([found, link]) => ({
      link,
      score: found === start ? -Infinity : scoreLink(link, context),
      // An argument is computed before the helper runs.
      position: found.expression ? found.step.index : graph.completionOf(found.step),
    }))
    .filter(({ link, position }) => link.step.statement.kind !== 'entry' && (position <= end || link.isLateWrite))
    .sort((a, b) => a.score - b.score);
  const lines: PlacedLine[] = [];
  for (const { link, score, position } of candidates) {
    if (lines.length === LINES.max || (lines.length >= LINES.min && score > SCORE_MAX)) break;
    const { line, note } = describeLink(graph, link);
    const isShown = lines.some((other) => other.line === line || (other.step === link.step && other.note === note));
    if (!isShown && (note || lines.length === 0))
      lines.push({
        line,
        note,
        step: link.step,
        rootStep: graph.rootOf(link.step),
        role: roleOf(graph, link),
        rank: lines.length,
        position,
      });
  }
  return [...(slip ? withSlip(graph, lines, slip) : lines)].sort((a, b) => a.position - b.position || a.line - b.line);
}

/** Adds a slip's lines after the best one. They replace other executions of the same lines, and then the worst lines. */
function withSlip(graph: ExecutionGraph, lines: readonly PlacedLine[], suspect: Suspect): readonly PlacedLine[] {
  const place = (step: Step, wantedLine?: number): PlacedLine => {
    const usual = describeLink(graph, { step, cost: 0 });
    const line = wantedLine ?? usual.line;
    const isSameExecution = (other: Step): boolean =>
      other === step.caller ||
      (other.call === step.call && (other.nth === step.nth || other.statement !== step.statement));
    const shown = lines.find((one) => one.line === line && isSameExecution(one.step));
    const note = line === usual.line ? usual.note : undefined;
    return (
      shown ?? {
        line,
        note,
        step,
        rootStep: graph.rootOf(step),
        role: undefined,
        rank: 0,
        position: graph.completionOf(step),
      }
    );
  };
  const { step, slip, note, context = [] } = suspect;
  const own = place(step, slip.line);
  const pinned = [
    {
      ...own,
      note: note === undefined || own.note?.includes(note) ? own.note : [note, own.note].filter(Boolean).join('; '),
    },
    ...context.map((one) => ({ ...place(one.step), ...(one.note !== undefined && { note: one.note }) })),
  ].filter(({ line }, i, all) => all.findIndex((one) => one.line === line) === i);
  const [best, ...others] = lines.map((one) => pinned.find(({ line }) => line === one.line) ?? one);
  return [...new Set([...(best ? [best] : []), ...pinned, ...others])]
    .slice(0, LINES.max)
    .map((one, rank) => ({ ...one, rank }));
}

interface ChosenStarts {
  readonly starts: readonly Link[];
  /** The links from those starts, if choosing them had to follow them. */
  readonly followed?: readonly Link[];
}

/** Returns the starts of the most certain lead that has any, and those of a second one that their chain doesn't reach. */
function chooseStarts(graph: ExecutionGraph, leads: readonly Lead[], originOf: OriginOf): ChosenStarts {
  const startsFrom = (source: Lead['source']): readonly Link[] => {
    for (const lead of leads) {
      const links = lead.source === source ? startLinks(graph, lead) : [];
      if (links.length > 0) return links;
    }
    return [];
  };
  const [ofCheck, ofCause] = [startsFrom('check'), startsFrom('cause')];
  const second = ofCause.length > 0 ? ofCause : startsFrom('story');
  const [[first], [other]] = [ofCheck, second];
  if (!first || !other) return { starts: first ? ofCheck : other ? second : startsFrom('fallback') };
  const followed = followLinks(graph, ofCheck, originOf);
  const isReached = followed.some(({ step, cost }) => cost <= SECOND_CHAIN.reached && step.root === other.step.root);
  // After a guard, a later call may be the one that should have tried again.
  const isTooLate = other.step.turn > first.step.turn && !(first.skipped && second === ofCause);
  if (isReached || isTooLate) return { starts: ofCheck, followed };
  const cost = second === ofCause ? SECOND_CHAIN.cause : SECOND_CHAIN.story;
  return { starts: [...ofCheck, ...second.map((link) => ({ ...link, cost: link.cost + cost }))] };
}
