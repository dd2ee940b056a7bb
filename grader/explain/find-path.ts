import { chainFactsOf, ExecutionGraph, type Step } from './chain/execution-graph.ts';
import { findLeads } from './chain/find-leads.ts';
import { passesOn } from './chain/link.ts';
import type { Failure } from './failure.ts';
import type { FailurePath, Place } from './findings.ts';
import type { CallPath } from './recorder/call-path.ts';
import type { RecordedCase } from './recorder/recorded-case.ts';
import { localNameOf, type SourceOutline, type Statement } from './recorder/statements.ts';
import { describeListings } from './place/describe-listings.ts';
import { findPlace, type FoundPlace, type PlacedCall, type PlaceSearch } from './place/find-place.ts';
import { listFailure } from './place/list-failure.ts';
import { keyEventsIn } from './transcript/event-log.ts';

/** Of a longer example, only the last calls and the listed one get a whole path. */
const CALLS_MAX = 12;
/** How many leads are recorded in depth. */
const EXAMINED_LEADS = 2;
/** The diagnosis looks at the place's call, and at this many of the nearest steps that the failure depends on. */
const DIAGNOSED_LINKS = 7;
/** How many other calls or events get a whole path, because a value came from there. */
const ORIGINS_MAX = 8;

export interface FoundPath {
  readonly path: FailurePath;
  readonly place?: Place;
  /** See `Cause`. */
  readonly isDoubtful?: true;
  /** The rerun that has the path's turns in depth. */
  readonly recorded: RecordedCase;
}

/** Returns what the submission did in a failure, or undefined if none of it can be tied to the failure. */
export async function findPath(
  first: RecordedCase,
  failure: Failure,
  { statements, source }: SourceOutline,
  exports: readonly string[],
  stoppingLine: number | undefined,
): Promise<FoundPath | undefined> {
  const { cause, eventLog } = failure;
  const { turns, outcome } = first.rerun;
  const isExample = !outcome.run;
  const leads = findLeads(first, failure);
  const lastTurn = leads.length > 0 ? Math.max(...leads.map(({ turn }) => turn)) : turns.length - 1;
  const replacedTurn = first.turnNumbered(cause?.call?.number);
  const shownTurn = first.turnNumbered(isExample ? cause?.callNumber : cause?.eventNumber);
  const lastCall = first.lastTurnOf(localNameOf(cause?.function), lastTurn);
  const examined = [
    ...leads.slice(0, EXAMINED_LEADS).map(({ turn }) => turn),
    replacedTurn ?? lastCall,
    shownTurn,
  ].filter((turn) => turn !== undefined);
  const listed = isExample
    ? [...turns.keys()].slice(0, lastTurn + 1).slice(-CALLS_MAX)
    : keyEventsIn(eventLog).flatMap(({ number }) => first.turnNumbered(number) ?? []);
  const shown = [...new Set([...examined, ...listed])];
  const withTurns =
    examined.length > 0 ? await first.including([...new Set(examined)], [...listed, lastTurn]) : undefined;
  const recorded = await withTurns?.includingOrigins(shown);
  if (!recorded) return undefined;

  const graphOf = (one: RecordedCase): ExecutionGraph =>
    new ExecutionGraph(one.rerun, statements, (turn) => one.originOf(turn));
  const graph = graphOf(recorded);
  const search: PlaceSearch = {
    failure,
    leads,
    exports,
    stoppingLine,
    replacedTurn,
    lastTurn,
    isExample,
    isSingleCall: isExample && turns.slice(0, lastTurn + 1).filter(({ entries }) => entries.length > 0).length === 1,
    passWith: (corrections) => recorded.passWith(corrections),
    states: recorded.turnStates(),
    graphWith: async (further) => graphOf(await recorded.adding(further)),
  };
  const found = await findPlace(graph, search);
  const { place, suspect, isDoubtful, links } = found;
  const listings = await listFailure(graph, found, search, source);
  const entry = listings[0]?.entry;
  if (!entry && isExample) return undefined;
  const moment = entry && (place || isExample) ? momentOf(graph, entry, found, shownTurn) : undefined;
  const excerpt = describeListings(recorded, listings, moment, source);
  const calls = wholePaths(recorded, [...listed, ...(moment ? [moment.turn] : [])], moment);
  const origins = wholePaths(recorded, originTurnsOf(recorded, [...excerpt, ...calls.toReversed()], calls));
  const nearest = links.filter((link) => !passesOn(link)).slice(0, DIAGNOSED_LINKS);
  const path: FailurePath = {
    excerpt,
    ...(suspect && { slip: suspect.slip }),
    calls,
    ...(origins.length > 0 && { origins }),
    ...describeUse(recorded, statements, exports),
    chain: chainFactsOf(graph, [...(place ? graph.stepsInside(place.entry) : []), ...nearest.map(({ step }) => step)]),
  };
  return {
    path,
    recorded,
    ...(place && moment && { place: storedPlaceOf(place, recorded.headingOf(moment.turn), exports) }),
    ...(isDoubtful && { isDoubtful }),
  };
}

/** Returns when a call goes wrong. One that waits may do so at a later event, but a completed write has no number. */
function momentOf(graph: ExecutionGraph, entry: Step, found: FoundPlace, shownTurn: number | undefined): Step {
  const { place, suspect, stop, links } = found;
  const steps = graph.stepsInside(entry);
  const shown = place?.kind === 'call' ? steps.find(({ turn }) => turn === shownTurn) : undefined;
  const nearest = [suspect?.step, stop, ...links.filter((link) => !passesOn(link)).map((link) => link.step)];
  const step = shown ?? nearest.find((one) => one && steps.includes(one)) ?? entry;
  return step.turn === entry.turn || step.step > 0 ? entry : step;
}

function storedPlaceOf(
  { entry, ...place }: PlacedCall,
  { node, number }: Pick<CallPath, 'node' | 'number'>,
  exports: readonly string[],
): Place {
  const local = entry.statement.function;
  return {
    ...place,
    function: exports.find((name) => localNameOf(name) === local) ?? local,
    ...(node !== undefined && { node }),
    ...(number !== undefined && { number }),
  };
}

function wholePaths(recorded: RecordedCase, turns: readonly number[], deciding?: Step): readonly CallPath[] {
  return [...new Set(turns)]
    .sort((a, b) => a - b)
    .flatMap((turn) =>
      recorded.pathsOf(turn).map((call) => {
        const isDeciding = turn === deciding?.turn && (call.steps?.[0] ?? 0) === recorded.firstStepOfPath(deciding);
        return { ...call, ...(isDeciding && { isDeciding }) };
      }),
    );
}

/** Returns the turns in which the submission wrote what some paths read, apart from those that are `known`. */
function originTurnsOf(
  recorded: RecordedCase,
  paths: readonly CallPath[],
  known: readonly CallPath[],
): readonly number[] {
  const numbers = paths
    .flatMap(({ lines }) => lines.flatMap(({ origins = [] }) => origins))
    .flatMap(({ line, number }) =>
      line === undefined || known.some((path) => path.number === number) ? [] : [number],
    );
  return [...new Set(numbers)].slice(0, ORIGINS_MAX).flatMap((number) => recorded.turnNumbered(number) ?? []);
}

function describeUse(
  { rerun }: RecordedCase,
  statements: readonly Statement[],
  exports: readonly string[],
): Pick<FailurePath, 'uncalled' | 'usedFields'> {
  const reached = rerun.reached.flatMap((id) => statements[id] ?? []);
  const isIn = (list: readonly Statement[], name: string): boolean =>
    list.some((one) => one.function === localNameOf(name));
  const names = [
    ...reached.flatMap(({ reads, writes }) => [...reads, ...writes]),
    ...rerun.executions.flatMap(({ changes }) => changes.flatMap(({ path }) => path.map((key) => `.${key}`))),
  ];
  return {
    uncalled: exports.filter((name) => isIn(statements, name) && !isIn(reached, name)),
    usedFields: [...new Set(names)]
      .filter((name) => /^\.\w+$/.test(name))
      .map((name) => name.slice(1))
      .sort(),
  };
}
