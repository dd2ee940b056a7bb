import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { startsOf } from '../chain/find-leads.ts';
import { followLinks } from '../chain/follow-links.ts';
import type { Link, ReachedLink } from '../chain/link.ts';
import { ENDLESS_WAIT } from '../recorder/running-statement.ts';
import { localNameOf, spansLine } from '../recorder/statements.ts';
import { listCall, type FailureListing } from './list-call.ts';
import { linksOfCall } from './find-call.ts';
import type { FoundPlace, PlaceSearch } from './find-place.ts';
import { leftoverWrites, writeReadLater, writesBefore } from './find-writes.ts';
import { isListed, listReader, withWrites } from './list-writes.ts';
import type { ListedLine } from './listed-line.ts';

/**
 * Lists the place's call and its helpers. Without a place, an example has few calls, so the one whose check failed is
 * listed. Any choice among the events of a run would be a guess, so it gets only the data that it is known to rest on.
 */
export async function listFailure(
  graph: ExecutionGraph,
  found: FoundPlace,
  search: PlaceSearch,
  source: readonly string[],
): Promise<readonly FailureListing[]> {
  const { place, suspect, stop, ofFact } = found;
  const { failure, exports } = search;
  const { cause } = failure;
  const entry = place?.entry ?? checkedCallOf(graph, found, search);
  if (!entry) return search.isExample ? [] : listData(graph, found, search, source);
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
  const isAside = !suspect && !showsFailure(graph, entry, found, search);
  const annotated = listings.map((listing, i) => ({
    ...listing,
    lines: listing.lines.map(annotate),
    ...(i === 0 && isAside && { isAside }),
  }));
  if (suspect) return annotated;
  const ofFailure = ofFact.length > 0 ? ofFact : followLinks(graph, startsOf(graph, search.leads));
  const later = isAside ? writeReadLater(graph, entry, ofFailure, search) : undefined;
  const earlier = await writesBefore(graph, entry, links, search);
  // One further listing is enough, and none is needed if the call's own write leads to the failure.
  const nearest = earlier.find(({ step, leftover }) => leftover ?? (!later && !isListed(annotated, step)));
  const listed = earlier.find(({ step }) => isListed(annotated, step));
  return withWrites(
    graph,
    annotated,
    [later, listed, nearest].filter((write) => write !== undefined),
    source,
  );
}

/** Whether a call throws, produces the wrong fact of a run, or is still running when an example's check fails. */
function showsFailure(graph: ExecutionGraph, entry: Step, { stop, ofFact }: FoundPlace, search: PlaceSearch): boolean {
  if (stop) return isInside(stop, entry);
  if (search.isExample) return graph.stepsInside(entry).some(({ turn }) => turn >= search.lastTurn);
  const [start] = ofFact;
  return start !== undefined && !start.skipped && start.step.root === entry.root;
}

/** Lists a run's reads of data from an earlier era, or else the private data on which a doubted call rests. */
async function listData(
  graph: ExecutionGraph,
  found: FoundPlace,
  search: PlaceSearch,
  source: readonly string[],
): Promise<readonly FailureListing[]> {
  const { doubted, links } = found;
  const leftovers = await leftoverWrites(graph, links, search);
  if (leftovers.length > 0 || !doubted) return withWrites(graph, [], leftovers, source);
  const writes = await writesBefore(graph, doubted.entry, doubted.links, search);
  const write = writes.find(({ path, reader }) => search.states.isPrivate(path, reader.step.turn));
  return write ? withWrites(graph, [listReader(graph, write, source)], [write], source) : [];
}

function checkedCallOf(graph: ExecutionGraph, { links }: FoundPlace, search: PlaceSearch): Step | undefined {
  if (!search.isExample || search.failure.kind !== 'row') return undefined;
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
  const own = line.notes.filter((part) => part !== note && part !== ENDLESS_WAIT);
  const added = note === undefined || own.some((part) => part.includes(note)) ? [] : [note];
  return { ...line, notes: side === 'before' ? [...added, ...own] : [...own, ...added] };
}
