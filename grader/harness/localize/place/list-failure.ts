import { isEndlessLoop } from '../../cluster/code-error.ts';
import type { ExecutionGraph, Step } from '../chain/execution-graph.ts';
import type { Link, ReachedLink } from '../chain/link.ts';
import { ENDLESS_WAIT } from '../recorder/running-statement.ts';
import { localNameOf, spansLine } from '../recorder/statements.ts';
import { linksOfCall } from './find-call.ts';
import type { FoundPlace, PlaceSearch } from './find-place.ts';
import { listCall, type Listing } from './list-call.ts';
import type { ListedLine } from './listed-line.ts';

export interface FailureListing extends Listing {
  /** Set for the one line of another call that threw or loops. */
  readonly stops?: true;
}

/**
 * Lists the place's call and its helpers. Without a place, an example has few calls, so the one whose check failed is
 * listed. Any choice among the events of a run would be a guess.
 */
export function listFailure(
  graph: ExecutionGraph,
  found: FoundPlace,
  search: PlaceSearch,
  source: readonly string[],
): readonly FailureListing[] {
  const { place, suspect, stop, ofFact } = found;
  const { failure, exports } = search;
  const { cause } = failure;
  const entry = place?.entry ?? checkedCallOf(graph, found, search);
  if (!entry) return [];
  const isTrialCall = entry.statement.function === localNameOf(cause?.function);
  // A function that fails among the reference's doesn't need the submission's other exports to do so.
  const isAlone = place?.proof === 'trial' && cause?.isAlone && !cause.isGrouped;
  const closed = isAlone ? exports.flatMap((name) => (name === cause.function ? [] : (localNameOf(name) ?? []))) : [];
  const first: readonly Link[] = suspect
    ? [{ step: suspect.step }, ...(suspect.context ?? [])]
    : stop
      ? [{ step: stop }]
      : [];
  const links = [
    ...first.map((link): ReachedLink => ({ ...link, distance: 0 })),
    ...linksOfCall(graph, entry, ofFact, (isTrialCall && cause?.deviations) || []),
  ];
  const listings: FailureListing[] = [...listCall(graph, entry, links, { source, closed })];
  // A callback that is written inside a statement has no line of its own.
  const hasStop = ({ executions }: ListedLine): boolean =>
    executions.some(
      (step) => step === stop || (step === stop?.caller && spansLine(step.statement, stop.statement.line)),
    );
  if (stop && !suspect && !listings.some(({ lines }) => lines.some(hasStop)))
    listings.push(listStop(graph, stop, source));
  const isEndless = isEndlessLoop(failure);
  const annotate = (line: ListedLine): ListedLine => {
    const { iteration: _, ...uncounted } = line;
    // The failure gives the loop's count, and the recording stops much earlier.
    const shown: ListedLine = isEndless ? uncounted : line;
    if (suspect && line.executions.includes(suspect.step)) {
      // The slip's name replaces any remark.
      const { remark: _remark, ...plain } = shown;
      return { ...withNote(plain, suspect.note, 'before'), line: suspect.slip.line };
    }
    if (suspect || !hasStop(line)) return shown;
    const { isContext: _isContext, ...key } = shown;
    return { ...withNote(key, isEndless ? 'this loop never ends' : 'throws', 'after'), rank: 0 };
  };
  return listings.map((listing) => ({ ...listing, lines: listing.lines.map(annotate) }));
}

function checkedCallOf(graph: ExecutionGraph, { links }: FoundPlace, search: PlaceSearch): Step | undefined {
  if (!search.isExample || !search.failure.rows) return undefined;
  const last = graph.steps.findLast(({ turn }) => turn <= search.lastTurn);
  const step = links.find((link) => link.step.turn === last?.turn)?.step ?? last;
  return step && graph.rootOf(step);
}

function listStop(graph: ExecutionGraph, stop: Step, source: readonly string[]): FailureListing {
  const [entry = stop] = graph.stepsOfCall(stop.call);
  const [own] = listCall(graph, entry, [{ step: stop, distance: 0 }], { source, closed: [] });
  const lines = own?.lines.filter(({ executions }) => executions.includes(stop)) ?? [];
  return { entry, lines: lines.map(({ iteration: _, ...line }) => line), stops: true };
}

/** The recorder's own words for a statement that didn't finish give way to the note. */
function withNote(line: ListedLine, note: string | undefined, side: 'before' | 'after'): ListedLine {
  const own = (line.note?.split('; ') ?? []).filter((part) => part !== note && part !== ENDLESS_WAIT);
  const added = note === undefined || own.some((part) => part.includes(note)) ? [] : [note];
  return { ...line, note: (side === 'before' ? [...added, ...own] : [...own, ...added]).join('; ') };
}
