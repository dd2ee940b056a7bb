import { ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { findLeads } from '../chain/find-leads.ts';
import { passesOn } from '../chain/link.ts';
import type { FailureFacts, Place } from '../findings.ts';
import { findPlace, type Listing } from '../place/find-place.ts';
import { describeListedLine, type ListedLine } from '../place/listed-line.ts';
import type { CallPath, FailurePath } from './call-path.ts';
import { chainFactsOf } from './chain-facts.ts';
import type { RecordedCase } from './recorded-case.ts';
import type { StepPosition } from './recording.ts';
import { localNameOf, type SourceOutline, type Statement } from './statements.ts';

/** Of a longer example, only the last calls and those of the excerpt get a whole path. */
const CALLS_MAX = 12;
/** How many leads are recorded in depth. */
const EXAMINED_LEADS = 2;
/** The diagnosis looks at the excerpt, and at this many of the nearest steps that the failure depends on. */
const DIAGNOSED_LINKS = 7;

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
  failure: FailureFacts,
  { statements, source }: SourceOutline,
  exports: readonly string[],
  stoppingLine: number | undefined,
): Promise<FoundPath | undefined> {
  const { cause, keyEvents = [] } = failure;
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
    : keyEvents.flatMap(({ number }) => first.turnNumbered(number) ?? []);
  const recorded =
    examined.length > 0 ? await first.including([...new Set(examined)], [...listed, lastTurn]) : undefined;
  if (!recorded) return undefined;

  const graph = new ExecutionGraph(recorded.rerun, statements, (turn) => recorded.originOf(turn));
  const { listing, chain, slip, isDoubtful, links } = await findPlace(graph, {
    failure,
    leads,
    exports,
    source,
    stoppingLine,
    replacedTurn,
    lastTurn,
    isExample,
    isSingleCall: isExample && turns.slice(0, lastTurn + 1).filter(({ entries }) => entries.length > 0).length === 1,
    passWith: (corrections) => recorded.passWith(corrections),
  });
  const deciding = listing ? momentOf(graph, listing, shownTurn) : chain.at(-1)?.step;
  if (!deciding) return undefined;
  const steps = [...(listing?.lines ?? []), ...chain].map(({ step }) => step);
  const nearest = links.filter((link) => !passesOn(link)).slice(0, DIAGNOSED_LINKS);
  const path: FailurePath = {
    excerpt: [
      ...(listing ? [describeListing(recorded, listing, deciding, source)] : []),
      ...describeChain(recorded, graph, chain, source, deciding, listing !== undefined),
    ],
    ...(slip && { slip }),
    calls: wholePaths(recorded, [deciding.turn, ...chain.map(({ step }) => step.turn), ...listed], deciding),
    ...describeUse(recorded, statements, exports),
    chain: chainFactsOf(graph, [...steps, ...nearest.map(({ step }) => step)]),
  };
  const place = listing && placeOf(listing, recorded.headingOf(deciding.turn), exports);
  return { path, recorded, ...(place && { place }), ...(isDoubtful && { isDoubtful }) };
}

/** Returns when a call goes wrong. One that waits may do so at a later event, but a completed write has no number. */
function momentOf(graph: ExecutionGraph, { entry, lines, kind }: Listing, shownTurn: number | undefined): Step {
  const [nearest] = lines.toSorted((a, b) => a.rank - b.rank);
  const shown = kind === 'call' ? graph.stepsInside(entry).find(({ turn }) => turn === shownTurn) : undefined;
  const step = shown ?? nearest?.step ?? entry;
  return step.turn === entry.turn || step.step > 0 ? entry : step;
}

function placeOf(
  { kind, proof, line, entry }: Listing,
  { node, number }: Pick<CallPath, 'node' | 'number'>,
  exports: readonly string[],
): Place {
  const local = entry.statement.function;
  return {
    kind,
    proof,
    function: exports.find((name) => localNameOf(name) === local) ?? local,
    ...(line !== undefined && { line }),
    ...(node !== undefined && { node }),
    ...(number !== undefined && { number }),
  };
}

function describeListing(
  recorded: RecordedCase,
  { entry, lines }: Listing,
  moment: Step,
  source: readonly string[],
): CallPath {
  return {
    ...headingOf(recorded, moment, entry),
    functions: [entry.statement.function],
    firstLine: entry.statement.line,
    isDeciding: true,
    lines: lines.map((line) => {
      const { number: during } = recorded.headingOf(line.step.turn);
      const isAfterWrite = line.step.step > 0 && recorded.rerun.outcome.run !== undefined;
      const isOtherTurn = line.step.turn !== moment.turn && during !== undefined;
      return {
        ...describeListedLine(line, source),
        ...(isOtherTurn && { during, ...(isAfterWrite && { isAfterWrite }) }),
      };
    }),
  };
}

/** Groups the chain's consecutive lines by the call or event in which they ran. */
function describeChain(
  recorded: RecordedCase,
  graph: ExecutionGraph,
  chain: readonly ListedLine[],
  source: readonly string[],
  deciding: Step,
  hasListing: boolean,
): readonly CallPath[] {
  const groups: [ListedLine, ...ListedLine[]][] = [];
  for (const line of chain) {
    const [first] = groups.at(-1) ?? [];
    if (first && isSameEvent(recorded, first.step, line.step) && first.step.root === line.step.root)
      groups.at(-1)?.push(line);
    else groups.push([line]);
  }
  return groups.map((lines, i) => {
    const entry = graph.rootOf(lines[0].step);
    return {
      ...headingOf(recorded, lines[0].step, entry),
      functions: [...new Set(lines.map(({ step }) => step.statement.function))],
      ...(i > 0 && { isLaterCall: true }),
      ...(hasListing && lines[0].step.index < deciding.index && { isEarlierCall: true }),
      ...(lines.some(({ step }) => step === deciding) && { isDeciding: true }),
      lines: lines.map((line) => describeListedLine(line, source)),
    };
  });
}

function headingOf(recorded: RecordedCase, step: Step, entry: Step): Omit<CallPath, 'lines'> {
  const { number } = recorded.headingOf(entry.turn);
  return {
    ...recorded.headingOf(step.turn, recorded.firstStepOfPath(step)),
    ...(!isSameEvent(recorded, entry, step) && { continues: number === undefined ? {} : { number } }),
  };
}

function isSameEvent(recorded: RecordedCase, a: StepPosition, b: StepPosition): boolean {
  return a.turn === b.turn && recorded.firstStepOfPath(a) === recorded.firstStepOfPath(b);
}

function wholePaths(recorded: RecordedCase, turns: readonly number[], deciding: Step): readonly CallPath[] {
  return [...new Set(turns)]
    .sort((a, b) => a - b)
    .flatMap((turn) =>
      recorded.pathsOf(turn).map((call) => {
        const isDeciding = turn === deciding.turn && (call.steps?.[0] ?? 0) === recorded.firstStepOfPath(deciding);
        return { ...call, ...(isDeciding && { isDeciding }) };
      }),
    );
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
