import type { LineRole } from '../path/call-path.ts';
import type { Recording } from '../path/recording.ts';
import type { Statement } from '../path/statements.ts';
import { describeLink, roleOf, type LinkText } from './describe-link.ts';
import { ExecutionGraph, type Step } from './execution-graph.ts';
import { followLinks } from './follow-links.ts';
import type { Link } from './link.ts';
import type { OriginOf } from './links-of.ts';
import { placeLinks } from './place-links.ts';
import { scoreLink } from './score-link.ts';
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
  readonly origin: Step;
  /** 0 for the line that bears most directly on the failure. */
  readonly rank: number;
  readonly role: LineRole | undefined;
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
  if (!starts[0]) return [];
  const last = starts.filter(({ cost }) => cost <= SECOND_CHAIN.cause);
  const end = Math.max(...last.map(({ step }) => graph.completionOf(step)));
  const context = { graph, start: starts[0].step, suspect: leads.find(({ source }) => source !== 'check')?.function };
  const inTime = followLinks(graph, starts, originOf).filter(({ step }) => step.index <= end);
  const candidates = [...placeLinks(inTime)]
    .map(([found, link]) => ({
      link,
      score: found === starts[0] ? -Infinity : scoreLink(link, context),
      // An argument is computed before the helper runs.
      position: found.expression ? found.step.index : graph.completionOf(found.step),
    }))
    .filter(({ link, position }) => link.step.statement.kind !== 'entry' && position <= end)
    .sort((a, b) => a.score - b.score);
  const lines: (ChainLine & { readonly position: number })[] = [];
  for (const { link, score, position } of candidates) {
    if (lines.length === LINES.max || (lines.length >= LINES.min && score > SCORE_MAX)) break;
    const { line, note } = describeLink(graph, link);
    const isShown = lines.some((other) => other.line === line || (other.step === link.step && other.note === note));
    if (!isShown && (note || lines.length === 0))
      lines.push({
        line,
        note,
        step: link.step,
        origin: graph.rootOf(link.step),
        role: roleOf(graph, link),
        rank: lines.length,
        position,
      });
  }
  return lines.sort((a, b) => a.position - b.position || a.line - b.line);
}

/** Returns the starts of the most certain lead that has any, and those of a second one that their chain doesn't reach. */
function chooseStarts(graph: ExecutionGraph, leads: readonly Lead[], originOf: OriginOf): readonly Link[] {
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
  if (!first || !other) return first ? ofCheck : other ? second : startsFrom('fallback');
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
