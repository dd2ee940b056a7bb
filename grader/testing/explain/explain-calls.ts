import type { WrongFact } from '../../harness/trace/wrong-fact.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { ExecutionGraph } from '../../explain/chain/execution-graph.ts';
import { findPlace, type FoundPlace, type PlaceSearch } from '../../explain/place/find-place.ts';
import type { FailureListing } from '../../explain/place/list-call.ts';
import { listFailure } from '../../explain/place/list-failure.ts';
import { joinNotes } from '../../explain/recorder/call-path.ts';
import type { ListedLine } from '../../explain/place/listed-line.ts';
import { recordCalls, type Call, type RecordedCalls } from './record-calls.ts';
import '../../protocols/index.ts';

/** Makes the calls in order. A call that follows one on S2 handles its message. */
export async function graphOfCalls(source: string, state: object, calls: readonly Call[]): Promise<ExecutionGraph> {
  return graphOf(await recordCalls(source, state, calls), calls);
}

function graphOf({ recording, statements }: RecordedCalls, calls: readonly Call[]): ExecutionGraph {
  return new ExecutionGraph(recording, statements, (turn) => (calls[turn - 1]?.[2] === 'S2' ? turn - 1 : undefined));
}

export interface Explanation extends FoundPlace {
  readonly listings: readonly FailureListing[];
}

/** Finds and lists the place of a `fact` that is wrong on S1 after the calls. Nothing is proven unless `search` says so. */
export async function placeOfCalls(
  source: string,
  state: object,
  calls: readonly Call[],
  fact: WrongFact,
  search: Partial<PlaceSearch> = {},
): Promise<Explanation> {
  const recorded = await recordCalls(source, state, calls);
  const graph = graphOf(recorded, calls);
  const lastTurn = calls.length - 1;
  const whole: PlaceSearch = {
    failure: fakeFailure({ rows: [] }),
    leads: [{ fact, node: 'S1', since: 0, turn: lastTurn }],
    exports: [...source.matchAll(/export +(?:async )?function (\w+)/g)].flatMap(([, name]) => name ?? []),
    stoppingLine: undefined,
    replacedTurn: undefined,
    lastTurn,
    isExample: true,
    isSingleCall: false,
    passWith: () => Promise.resolve(undefined),
    states: recorded.states,
    graphWith: () => Promise.resolve(graph),
    ...search,
  };
  const found = await findPlace(graph, whole);
  return { ...found, listings: await listFailure(graph, found, whole, source.split('\n')) };
}

/** Writes each line as `call:line note`, with the calls counted from 1. */
export function formatLines(lines: readonly Pick<ListedLine, 'step' | 'line' | 'notes'>[] = []): readonly string[] {
  return lines.map(({ step, line, notes }) => `${step.turn + 1}:${line} ${joinNotes(notes)}`.trimEnd());
}
