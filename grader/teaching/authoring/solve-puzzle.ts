import type { Schedule } from '../../harness/cluster/schedule.ts';
import { explore } from '../../harness/explore/explore.ts';
import { LocalStateGraph } from '../../harness/explore/local-state-graph.ts';
import type { Model, Possibility, SetupStep } from '../../harness/explore/model.ts';
import { scheduleOf } from '../../harness/explore/schedule-of.ts';
import { setUp } from '../../harness/explore/set-up.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { playRandomSteps, openManualRun } from '../../harness/protocol/manual-run.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import { checkersNamed, nodeFactoryOf, taskOf } from '../../protocols/index.ts';
import type { PuzzleSolution } from '../../grading/workbook/puzzle.ts';
import { replayAsPlayer, toManualSchedule, shrinkSolution, type PuzzleCluster } from './manual-schedule.ts';

/** Search budgets as [client requests, crashes], smallest first. */
const budgets = [
  [0, 0],
  [1, 0],
  [0, 1],
  [1, 1],
  [2, 0],
  [2, 1],
] as const;

/**
 * The model checker's state limit for each network model. The limit is lower with reordering, where a short solution is
 * found early or not at all.
 */
const stateLimits = { immediate: 100_000, reordering: 30_000 } as const;

/** Number and length of the random runs tried when exploration finds nothing. */
const RANDOM_RUNS = 200;
const STEPS_PER_RANDOM_RUN = 100;

/**
 * Searches for a short list of steps with which a player can violate the puzzle's invariant (`breaks`); returns null if
 * none is found. The model checker finds a schedule with instant disk writes, which is then replayed with explicit
 * write steps and shrunk. Random runs are the fallback for violations too deep to explore.
 */
export async function solvePuzzle(cluster: PuzzleCluster): Promise<PuzzleSolution | null> {
  const { part, breaks, open } = cluster;
  const playSetup = nodeFactoryOf(part).byHand?.(part);
  if (!playSetup) throw new RangeError(`The part ${part} does not support interactive play.`);
  const opening = await buildOpening(cluster, playSetup);
  for (const [requestCount, crashes] of budgets) {
    if (crashes > 0 && playSetup.neverCrashes) continue;
    const candidates: Schedule[] = [];
    for (const network of ['immediate', 'reordering'] as const) {
      const model = buildModel(cluster, playSetup, network, requestCount, crashes);
      // An infinite threshold disables the merging of equivalent states.
      const { found } = await explore({
        model,
        checkers: checkersNamed([breaks], taskOf(part)),
        open,
        mergeThreshold: Infinity,
      });
      if (found?.broken) candidates.push(await toManualSchedule(cluster, playSetup, found.schedule));
    }
    const solution = await pickShortest(cluster, opening, candidates);
    if (solution) return solution;
  }
  return pickShortest(cluster, opening, await findRandomViolations(cluster, opening));
}

/** Returns the opening: the steps that run before the player takes over. */
async function buildOpening(cluster: PuzzleCluster, playSetup: ManualPlaySetup): Promise<Schedule> {
  const model = buildModel(cluster, playSetup, 'immediate', 0, 0);
  const stateGraph = new LocalStateGraph(model, cluster.open, 1);
  const { transitionIds } = await setUp(model, stateGraph);
  return toManualSchedule(cluster, playSetup, scheduleOf(transitionIds, stateGraph));
}

/** Plays random steps after the opening, and returns the schedules that violate the rule. */
async function findRandomViolations(
  { part, breaks, open }: PuzzleCluster,
  opening: Schedule,
): Promise<readonly Schedule[]> {
  const runs: Schedule[] = [];
  for (let seed = 1; seed <= RANDOM_RUNS; seed++) {
    const random = randomFor(seed, 'a way');
    const run = await openManualRun(part, open, { checkers: [breaks] });
    await run.play(opening);
    await playRandomSteps(run, random, STEPS_PER_RANDOM_RUN);
    run.close();
    if (run.run.broken) runs.push(run.run.schedule);
  }
  return runs;
}

/** Shrinks each candidate and returns the shortest that still violates the rule, or null. */
async function pickShortest(
  cluster: PuzzleCluster,
  opening: Schedule,
  candidates: readonly Schedule[],
): Promise<PuzzleSolution | null> {
  const shrunk: Schedule[] = [];
  for (const solution of candidates) shrunk.push((await shrinkSolution(cluster, opening, solution)) ?? []);
  for (const steps of shrunk.filter(({ length }) => length > 0).sort((a, b) => a.length - b.length)) {
    const schedule = await replayAsPlayer(cluster, [...opening, ...steps]);
    if (schedule) return { opening: opening.length, schedule };
  }
  return null;
}

function buildModel(
  { part, setup = [] }: PuzzleCluster,
  playSetup: ManualPlaySetup,
  network: Model['network'],
  requestCount: number,
  crashes: number,
): Model {
  let setupRequestCount = 0;
  const steps = setup.map((step): SetupStep =>
    step.do === 'ask' ? { message: playSetup.requests(setupRequestCount++)[0], ...step } : step,
  );
  const requests = Array.from({ length: requestCount }, (_, i) => playSetup.requests(setupRequestCount + i)).flat();
  // The actions that the search may inject. `ask` is a client request.
  const may: Possibility[] = [
    ...requests.map((message) => ({ do: 'ask', message, times: 1 }) as const),
    ...(crashes > 0 ? ([{ do: 'crash', times: crashes }, { do: 'restart' }] as const) : []),
  ];
  const { servers, clients } = playSetup;
  return {
    name: part,
    servers,
    ...(clients !== undefined && { clients }),
    network,
    setup: steps,
    may,
    // Any timer may fire at any time.
    anyTimerBut: [],
    statesMax: stateLimits[network],
  };
}
