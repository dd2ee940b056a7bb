import type { Scenario } from '../../cluster/scenario.ts';
import type { Random } from '../../kernel/random.ts';
import type { Simulated } from '../verbs/simulate.ts';

/** The values of each quantity that runs vary. The first value is the cheapest to simulate and the easiest to follow. */
export type Axes = Readonly<Record<string, readonly (string | number)[]>>;

/** One value of each axis. */
export type Size<A extends Axes = Axes> = { readonly [Name in keyof A]: A[Name][number] };

/**
 * The sizes at which a protocol must work. Most bugs need only one or two particular values, so a grading covers each
 * pair of values (Kuhn, Wallace & Gallo, IEEE TSE 2004), and fuzzing draws from all combinations.
 */
export interface SizeTable<A extends Axes = Axes> {
  readonly axes: A;
  readonly checkers: readonly string[];
  /** Excludes combinations that make no sense, such as a lagging follower in a cluster of one. */
  isPossible?(size: Size<A>): boolean;
  /** Each size needs a name of its own. Reach large values by building the start state. */
  scenarioAt(size: Size<A>): Scenario;
  /** Orders a grading's runs, lowest first, so that a bug fails where it is quickest to explain. Defaults to the sizes' order. */
  costOf?(scenario: Scenario): number;
}

export const CLUSTER_SIZES = [1, 2, 3, 4, 5, 6, 7] as const;
/** Each exceeds a usual limit on a batch, window or cache: 8, 128 and 1,024. */
export const LARGE_COUNTS = [10, 130, 1100] as const;

/** Keeps only the values that a task can meet. */
export function narrowSizes<A extends Axes>(
  table: SizeTable<A>,
  values: { readonly [Name in keyof A]?: readonly A[Name][number][] },
): SizeTable<A> {
  return { ...table, axes: { ...table.axes, ...values } };
}

/** Builds the runs of a grading, for `simulateAll`. They cover each possible pair of values, and the smallest is first. */
export function sizedRuns<A extends Axes>(
  table: SizeTable<A>,
): Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] } {
  const costOf = (scenario: Scenario): number => table.costOf?.(scenario) ?? 0;
  const scenarios = gradedSizes(table).map((size) => table.scenarioAt(size));
  return { scenarios: scenarios.sort((a, b) => costOf(a) - costOf(b)), checkers: table.checkers, seeds: 1 };
}

export function drawSizedRun<A extends Axes>(table: SizeTable<A>, random: Random): Simulated {
  const positions = random.pick(possiblePositions(table));
  return { scenario: table.scenarioAt(sizeAt(table.axes, positions)), checkers: table.checkers, seeds: 1 };
}

/** Chooses greedily: each size covers the most pairs that are still missing, and is the smallest that does. */
export function gradedSizes<A extends Axes>(table: SizeTable<A>): readonly Size<A>[] {
  const candidates = possiblePositions(table).map((positions) => ({ positions, pairs: pairsOf(positions) }));
  const missing = new Set(candidates.flatMap(({ pairs }) => pairs));
  const chosen = new Set<Positions>();
  while (missing.size > 0) {
    const gains = candidates.map(({ pairs }) => pairs.reduce((count, pair) => count + Number(missing.has(pair)), 0));
    const best = candidates[gains.indexOf(Math.max(...gains))] as (typeof candidates)[number];
    chosen.add(best.positions);
    for (const pair of best.pairs) missing.delete(pair);
  }
  return candidates.flatMap(({ positions }) => (chosen.has(positions) ? [sizeAt(table.axes, positions)] : []));
}

/** A size, as the position of its value on each axis. */
type Positions = readonly number[];

const VALUES_MAX = 32;
const AXES_MAX = 32;

/** Encodes each pair of values as a number. A value also pairs with itself, which covers a table of one axis. */
function pairsOf(positions: Positions): readonly number[] {
  const values = positions.map((position, axis) => axis * VALUES_MAX + position);
  return values.flatMap((first, i) => values.slice(i).map((second) => first * AXES_MAX * VALUES_MAX + second));
}

/** Fuzzing draws from a table for every case, and Raft's has some 10,000 combinations. */
const positionsByTable = new WeakMap<object, readonly Positions[]>();

function possiblePositions<A extends Axes>(table: SizeTable<A>): readonly Positions[] {
  return positionsByTable.getOrInsertComputed(table, () => listPossiblePositions(table));
}

/** Lists the possible sizes, smallest first. */
function listPossiblePositions<A extends Axes>(table: SizeTable<A>): readonly Positions[] {
  const axes = Object.values(table.axes);
  if (axes.length > AXES_MAX || axes.some(({ length }) => length > VALUES_MAX))
    throw new Error(`A table of sizes can have at most ${AXES_MAX} axes, each with at most ${VALUES_MAX} values.`);
  const all = axes.reduce<readonly Positions[]>(
    (prefixes, values) => prefixes.flatMap((prefix) => values.map((_, position) => [...prefix, position])),
    [[]],
  );
  const sumOf = (positions: Positions): number => positions.reduce((sum, position) => sum + position, 0);
  return all
    .filter((positions) => table.isPossible?.(sizeAt(table.axes, positions)) ?? true)
    .sort((a, b) => sumOf(a) - sumOf(b));
}

function sizeAt<A extends Axes>(axes: A, positions: Positions): Size<A> {
  const entries = Object.entries(axes).map(([name, values], axis) => [name, values[positions[axis] ?? 0]]);
  return Object.fromEntries(entries) as Size<A>;
}
