import type { WrongFact } from '../../trace/wrong-fact.ts';
import { ExecutionGraph } from '../chain/execution-graph.ts';
import { findPlace, type FoundPlace, type PlaceSearch } from '../place/find-place.ts';
import type { ListedLine } from '../place/listed-line.ts';
import { recordCalls, type Call } from './record-calls.ts';

/** Makes the calls in order. A call that follows one on S2 handles its message. */
export async function graphOfCalls(source: string, state: object, calls: readonly Call[]): Promise<ExecutionGraph> {
  const { recording, statements } = await recordCalls(source, state, calls);
  return new ExecutionGraph(recording, statements, (turn) => (calls[turn - 1]?.[2] === 'S2' ? turn - 1 : undefined));
}

/** Finds the place of a `fact` that is wrong on S1 after the calls. Nothing is proven unless `search` says so. */
export async function placeOfCalls(
  source: string,
  state: object,
  calls: readonly Call[],
  fact: WrongFact,
  search: Partial<PlaceSearch> = {},
): Promise<FoundPlace> {
  const graph = await graphOfCalls(source, state, calls);
  const lastTurn = calls.length - 1;
  return findPlace(graph, {
    failure: {},
    leads: [{ fact, node: 'S1', since: 0, turn: lastTurn }],
    exports: [...source.matchAll(/export +(?:async )?function (\w+)/g)].flatMap(([, name]) => name ?? []),
    source: source.split('\n'),
    stoppingLine: undefined,
    replacedTurn: undefined,
    lastTurn,
    isExample: true,
    isSingleCall: false,
    passWith: () => Promise.resolve(undefined),
    ...search,
  });
}

/** Writes each line as `call:line note`, with the calls counted from 1. */
export function formatLines(lines: readonly ListedLine[] = []): readonly string[] {
  return lines.map(({ step, line, note = '' }) => `${step.turn + 1}:${line} ${note}`.trimEnd());
}
