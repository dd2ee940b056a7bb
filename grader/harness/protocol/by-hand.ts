import { liesAtHand } from '../adversary/lies-at-hand.ts';
import { clientsOf, serversOf } from '../cluster/circumstances.ts';
import type { Contradict, NextStep } from '../cluster/next-steps.ts';
import { OpenRun } from '../cluster/replay.ts';
import type { OpenNode } from '../cluster/held-node.ts';
import type { Choice, Schedule, ScheduleStep } from '../cluster/schedule.ts';
import type { Run } from '../cluster/simulation.ts';
import type { Random } from '../kernel/random.ts';
import type { NodeId } from '../node/node.ts';
import { checkersNamed, kitOf } from './known.ts';
import type { Stage } from './stage.ts';

/** Every run by hand draws the same chance numbers: what it is like is for whoever plays it to say. */
const SEED = 1;

/** Names of the nodes with which this part is played by hand, servers first; null where it can't be. */
export function nodesByHand(
  part: string,
  stage: Stage = {},
): { readonly servers: readonly NodeId[]; readonly clients: readonly NodeId[] } | null {
  const play = kitOf(part).byHand?.(part);
  if (!play) return null;
  const nodes = { ...play, ...stage };
  return { servers: serversOf(nodes), clients: clientsOf(nodes) };
}

/** All of them; none where it can't be played. */
export function namesByHand(part: string, stage?: Stage): readonly NodeId[] {
  const { servers = [], clients = [] } = nodesByHand(part, stage) ?? {};
  return [...servers, ...clients];
}

/** Every run by hand begins so: all nodes start. */
export function openingOf(part: string, stage?: Stage): Schedule {
  return namesByHand(part, stage).map((node, i) => ({ id: i + 1, at: 0, choice: { do: 'start', node } }));
}

/** A run that goes on with whatever somebody chooses: on the protocol's usual stage, but for what is given. */
export function openByHand(part: string, open: OpenNode, stage: Stage = {}): Promise<OpenRun> {
  const { byHand, shell = {} } = kitOf(part);
  const [play, nodes] = [byHand?.(part), nodesByHand(part, stage)];
  if (!play || !nodes) throw new RangeError(`Nobody can play ${part} by hand.`);
  const { checkers = play.checkers, atOnce, ...given } = stage;
  const mayFire = (timer: string): boolean => atOnce?.timers.includes(timer) === true;
  const { adversaries = {} } = stage;
  const contradict: Contradict = (from, message, heard) =>
    from in adversaries ? liesAtHand(shell, from, heard).contradict(message) : undefined;
  return OpenRun.begin({
    ...play,
    seed: SEED,
    start: {},
    ...given,
    ...nodes,
    ...(atOnce && { atOnce: { mayFire } }),
    contradict,
    open,
    checkers: checkersNamed(checkers),
  });
}

/** Plays what somebody has chosen, and says what can be chosen next. */
export async function playByHand(
  part: string,
  schedule: Schedule,
  open: OpenNode,
  stage?: Stage,
): Promise<{ readonly run: Run; readonly next: readonly NextStep[] }> {
  const played = await openByHand(part, open, stage);
  await played.play(schedule);
  played.close();
  return { run: played.run, next: played.next() };
}

/** Deliveries, writes, and the end of faults: what a cluster waits for. */
const onward: readonly Choice['do'][] = ['deliver', 'written', 'restart', 'heal', 'disarm'];

/**
 * What a run by hand goes on with while nobody chooses: most of all what brings a cluster on. `trouble` is how often, 0 to 1, it is anything
 * else that can happen. Undefined where the run is over.
 */
export function stepByChance(open: OpenRun, random: Random, trouble: number): ScheduleStep | undefined {
  const next = open.next().map(({ step }) => step);
  if (next.length === 0) return undefined;
  if (random.chance(trouble)) return random.pick([...next, ...open.faults().map(({ step }) => step)]);
  const awaited = next.filter(({ choice }) => onward.includes(choice.do));
  if (awaited.length > 0 && random.chance(0.8)) return random.pick(awaited);
  // Heartbeats come before elections, as long as they do in time.
  const [timer] = next
    .filter(({ choice }) => choice.do === 'fire' || choice.do === 'give-up')
    .sort((a, b) => a.at - b.at);
  const requests = next.filter(({ choice }) => choice.do === 'ask');
  return timer && (requests.length === 0 || random.chance(0.6))
    ? timer
    : random.pick(requests.length > 0 ? requests : next);
}

/** How often a run that goes on by itself takes a turn for the worse. */
const TROUBLE = 0.08;

/** Lets a run go on by itself for so many steps, or until it is over. `onStep` hears of each before it is taken, with its place among them. */
export async function goOnByChance(
  open: OpenRun,
  random: Random,
  steps: number,
  onStep?: (step: ScheduleStep, place: number) => void,
): Promise<void> {
  for (let place = 0; place < steps; place++) {
    const step = stepByChance(open, random, TROUBLE);
    if (!step) return;
    onStep?.(step, place);
    await open.play([step]);
  }
}
