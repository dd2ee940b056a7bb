import type { Schedule } from '../harness/cluster/schedule.ts';
import { explore } from '../harness/explore/explore.ts';
import { Locals } from '../harness/explore/locals.ts';
import type { Model, Possibility, SetupStep } from '../harness/explore/model.ts';
import { scheduleOf } from '../harness/explore/schedule-of.ts';
import { setUp } from '../harness/explore/set-up.ts';
import { randomFor } from '../harness/kernel/random.ts';
import { goOnByChance, openByHand } from '../harness/protocol/by-hand.ts';
import type { HandPlay } from '../harness/protocol/kit.ts';
import { checkersNamed, kitOf } from '../harness/protocol/known.ts';
import type { PuzzleWay } from '../workbook/puzzle.ts';
import { asClicked, playedByHand, shortened, type Breakable } from './way-by-hand.ts';

/** What is tried, the least first: so many requests, and so many crashes. */
const budgets = [
  [0, 0],
  [1, 0],
  [0, 1],
  [1, 1],
  [2, 0],
  [2, 1],
] as const;

/** So many states are tried: of messages that arrive at once or never, and of those that may be late, where a short way is found soon or not at all. */
const networks = { immediate: 100_000, reordering: 30_000 } as const;

/** Where that finds nothing, so many runs go on by chance for so many steps. */
const SEEDS = 200;
const STEPS = 100;

/**
 * A short way to break the rule by hand, or null where none is found. Exploration finds one in which writes take no time; that is played by hand
 * with all its writes, and then without whatever it can do without. What is too far for that, runs by chance may find.
 */
export async function findWay(cluster: Breakable): Promise<PuzzleWay | null> {
  const { part, breaks, open } = cluster;
  const play = kitOf(part).byHand?.(part);
  if (!play) throw new RangeError(`The part ${part} does not support interactive play.`);
  const opening = await openingOfPlan(cluster, play);
  for (const [asks, crashes] of budgets) {
    if (crashes > 0 && play.neverCrashes) continue;
    const ways: Schedule[] = [];
    for (const network of ['immediate', 'reordering'] as const) {
      const model = modelOf(cluster, play, network, asks, crashes);
      const { found } = await explore({ model, checkers: checkersNamed([breaks]), open, joinFrom: Infinity });
      if (found?.broken) ways.push(await playedByHand(cluster, play, found.schedule));
    }
    const way = await shortest(cluster, opening, ways);
    if (way) return way;
  }
  return shortest(cluster, opening, await runsByChance(cluster, opening));
}

async function openingOfPlan(cluster: Breakable, play: HandPlay): Promise<Schedule> {
  const model = modelOf(cluster, play, 'immediate', 0, 0);
  const locals = new Locals(model, cluster.open, 1);
  const { moves } = await setUp(model, locals);
  return playedByHand(cluster, play, scheduleOf(moves, locals));
}

/** Runs that begin with the opening, and then do what a cluster usually does. */
async function runsByChance({ part, breaks, open }: Breakable, opening: Schedule): Promise<readonly Schedule[]> {
  const runs: Schedule[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = randomFor(seed, 'a way');
    const run = await openByHand(part, open, { checkers: [breaks] });
    await run.play(opening);
    await goOnByChance(run, random, STEPS);
    run.close();
    if (run.run.broken) runs.push(run.run.schedule);
  }
  return runs;
}

/** Of these, what is left of the one that needs the fewest steps; null where none breaks the rule. */
async function shortest(cluster: Breakable, opening: Schedule, ways: readonly Schedule[]): Promise<PuzzleWay | null> {
  const short: Schedule[] = [];
  for (const way of ways) short.push((await shortened(cluster, opening, way)) ?? []);
  for (const steps of short.filter(({ length }) => length > 0).sort((a, b) => a.length - b.length)) {
    const schedule = await asClicked(cluster, [...opening, ...steps]);
    if (schedule) return { opening: opening.length, schedule };
  }
  return null;
}

function modelOf(
  { part, setup = [] }: Breakable,
  play: HandPlay,
  network: Model['network'],
  asks: number,
  crashes: number,
): Model {
  let asked = 0;
  const steps = setup.map((step): SetupStep =>
    step.do === 'ask' ? { ...step, message: play.requests(asked++)[0] } : step,
  );
  const requests = Array.from({ length: asks }, (_, i) => play.requests(asked + i)).flat();
  const may: Possibility[] = [
    ...requests.map((message) => ({ do: 'ask', message, times: 1 }) as const),
    ...(crashes > 0 ? ([{ do: 'crash', times: crashes }, { do: 'restart' }] as const) : []),
  ];
  const { servers, clients } = play;
  return {
    name: part,
    servers,
    ...(clients !== undefined && { clients }),
    network,
    setup: steps,
    may,
    anyTimerBut: [],
    statesMax: networks[network],
  };
}
