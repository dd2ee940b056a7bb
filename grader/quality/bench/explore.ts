import { checkersNamed } from '../../protocols/index.ts';
import { explore } from '../../harness/explore/explore.ts';
import type { Explored } from '../../api/suite.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { assemblePaxos } from '../../protocols/paxos/assemble.ts';
import { collectModels } from '../../testing/harness/collected-suite.ts';
import { exploreNaively } from '../../testing/harness/naive-explorer.ts';
import { paxosParts, raftNode } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';

/*
 * Measures how fast some tasks' models are explored with the references, relative to a naive breadth-first search that
 * stores whole states under string keys. Both run in one process; only the ratio carries over to other machines. With
 * state merging off, both must find the same number of states.
 *
 *   npm run proof -- speed explore
 */

/** The naive search is too slow to go further. */
const NAIVE_STATES_MAX = 40_000;
const ROUNDS = 3;

/**
 * The result of one search. `runs` counts executions of node code; the verdict 'cut' means that the state limit was
 * reached.
 */
interface Measurement {
  readonly states: number;
  readonly verdict: string;
  readonly runs: number;
  readonly seconds: number;
}

/** The test suites whose models are measured. `open` creates a node that runs the reference solutions. */
const suites: readonly { readonly open: OpenNode; readonly load: () => Promise<unknown> }[] = [
  {
    open: openWith(raftNode()),
    load: async () => {
      await import('../../../tasks/task-01-log-replication/hidden/exhaustive.test.ts');
      await import('../../../tasks/task-02-log-matching/hidden/exhaustive.test.ts');
      await import('../../../tasks/task-03-commitment/hidden/exhaustive.test.ts');
    },
  },
  {
    open: openWith(assemblePaxos(paxosParts)),
    load: async () => {
      await import('../../../tasks/task-11-paxos-prepare/hidden/exhaustive.test.ts');
      await import('../../../tasks/task-12-paxos-accept/hidden/exhaustive.test.ts');
    },
  },
];

const checkersOf = ({ checkers }: Explored) => checkersNamed(checkers);

/** Returns the result and the CPU seconds used, which other load on the machine barely affects. */
async function timed<T>(run: () => Promise<T>): Promise<readonly [T, number]> {
  const before = process.cpuUsage();
  const result = await run();
  const { user, system } = process.cpuUsage(before);
  return [result, (user + system) / 1e6];
}

async function measure(model: Explored, open: OpenNode): Promise<Measurement> {
  let best: Measurement | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    const [{ states, verdict, graph }, seconds] = await timed(() =>
      explore({ model, checkers: checkersOf(model), open }),
    );
    if (!best || seconds < best.seconds) best = { states, verdict, runs: graph.runs, seconds };
  }
  return best as Measurement;
}

async function measureNaive(model: Explored, open: OpenNode): Promise<Measurement> {
  const [{ states, verdict }, seconds] = await timed(() => exploreNaively(model, checkersOf(model), open));
  return { states, verdict, runs: NaN, seconds };
}

/**
 * Throws unless the explorer, with state merging off, finds as many states as the naive search.
 */
async function assertSameStateCount(model: Explored, open: OpenNode, naive: Measurement): Promise<void> {
  const { states } = await explore({ model, checkers: checkersOf(model), open, mergeThreshold: Infinity });
  if (states !== naive.states)
    throw new Error(`${model.name}: ${states} states, but the naive search found ${naive.states}`);
}

async function main(): Promise<void> {
  console.log('states       verdict      executions   states/s    naive states/s   ratio   model');
  for (const { open, load } of suites) {
    await load();
    const models = await collectModels();
    // `stale` lists fields to ignore when comparing states. Removing it gives a much larger state space.
    const large = models
      .filter(({ stale }) => stale)
      .map(({ stale: _stale, ...model }) => ({
        ...model,
        statesMax: 3_000_000,
        name: `${model.name}, without state abstraction`,
      }));
    for (const model of [...models, ...large]) console.log(await benchmarkModel(model, open));
  }
}

async function benchmarkModel(model: Explored, open: OpenNode): Promise<string> {
  const optimized = await measure(model, open);
  const naive = await measureNaive({ ...model, statesMax: Math.min(model.statesMax, NAIVE_STATES_MAX) }, open);
  if (naive.verdict === 'complete') await assertSameStateCount(model, open, naive);
  const [rate, naiveRate] = [optimized, naive].map(({ states, seconds }) => states / seconds) as [number, number];
  const cells = [
    formatNumber(optimized.states).padStart(9),
    optimized.verdict.padEnd(9),
    formatNumber(optimized.runs).padStart(9),
    formatNumber(rate).padStart(12),
    `${formatNumber(naiveRate)}${naive.verdict === 'cut' ? ' (partial)' : ''}`.padStart(17),
    (rate / naiveRate).toFixed(0).padStart(5),
    model.name,
  ];
  return cells.join('   ');
}

function formatNumber(value: number): string {
  return Math.round(value).toLocaleString('en');
}

await main();
