import { createForger } from '../adversary/forger.ts';
import { clientsOf, serversOf } from '../cluster/run-conditions.ts';
import type { ForgeConflictingMessage, NextStep } from '../cluster/next-steps.ts';
import { StepwiseRun, type StepwiseRunOptions } from '../cluster/replay.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import type { Choice, Schedule, ScheduleStep } from '../cluster/schedule.ts';
import type { Run } from '../cluster/simulation.ts';
import type { Random } from '../kernel/random.ts';
import type { NodeId } from '../node/node.ts';
import { checkersNamed, nodeFactoryOf, taskOf } from './registry.ts';
import type { RunSetup } from './run-setup.ts';

/**
 * In a manual run (`grade play`) the user chooses every step. The seed is fixed, so those choices determine the run.
 */
const SEED = 1;

/**
 * Returns the servers and clients of a manual run, or null if the task doesn't support manual play. `part` names the
 * module that the task implements, and `runSetup` overrides the protocol's default setup (`byHand`).
 */
export function manualRunNodes(
  part: string,
  runSetup: RunSetup = {},
): { readonly servers: readonly NodeId[]; readonly clients: readonly NodeId[] } | null {
  const defaults = nodeFactoryOf(part).byHand?.(part);
  if (!defaults) return null;
  const nodes = { ...defaults, ...runSetup };
  return { servers: serversOf(nodes), clients: clientsOf(nodes) };
}

/** Returns all node ids of a manual run, servers first. Empty if the task doesn't support manual play. */
export function manualRunNodeIds(part: string, runSetup?: RunSetup): readonly NodeId[] {
  const { servers = [], clients = [] } = manualRunNodes(part, runSetup) ?? {};
  return [...servers, ...clients];
}

/** Returns the steps that begin every manual run: each node starts. */
export function initialSchedule(part: string, runSetup?: RunSetup): Schedule {
  return manualRunNodeIds(part, runSetup).map((node, i) => ({ id: i + 1, at: 0, choice: { do: 'start', node } }));
}

/** Starts a manual run. Settings in `runSetup` override the protocol's defaults. */
export function openManualRun(
  part: string,
  open: OpenNode,
  runSetup: RunSetup = {},
  onPost?: StepwiseRunOptions['onPost'],
): Promise<StepwiseRun> {
  // `shell` holds the protocol's options for forging messages.
  const { byHand, shell = {} } = nodeFactoryOf(part);
  const [defaults, nodes] = [byHand?.(part), manualRunNodes(part, runSetup)];
  if (!defaults || !nodes) throw new RangeError(`${part} does not support manual play.`);
  const { checkers = defaults.checkers, atOnce, ...overrides } = runSetup;
  // With `atOnce`, writes and state machine work complete instantly, except for the timers that it lists.
  const mayFire = (timer: string): boolean => atOnce?.timers.includes(timer) === true;
  const { adversaries = {} } = runSetup;
  const contradict: ForgeConflictingMessage = (from, message, received) =>
    from in adversaries ? createForger(shell, from, received).contradict(message) : undefined;
  return StepwiseRun.begin({
    ...defaults,
    seed: SEED,
    start: {},
    ...overrides,
    ...nodes,
    ...(atOnce && { atOnce: { mayFire } }),
    ...(onPost && { onPost }),
    contradict,
    open,
    checkers: checkersNamed(checkers, taskOf(part)),
  });
}

/** Plays a schedule and returns the run together with the possible next steps. */
export async function playManualRun(
  part: string,
  schedule: Schedule,
  open: OpenNode,
  runSetup?: RunSetup,
): Promise<{ readonly run: Run; readonly next: readonly NextStep[] }> {
  const manualRun = await openManualRun(part, open, runSetup);
  await manualRun.play(schedule);
  manualRun.close();
  return { run: manualRun.run, next: manualRun.next() };
}

/**
 * Choices that let a cluster make progress: deliveries, completed writes and recovery from faults. `disarm` cancels a
 * scheduled crash.
 */
const progressChoices: readonly Choice['do'][] = ['deliver', 'written', 'restart', 'heal', 'disarm'];

/**
 * Picks a random next step, favouring progress. With probability `faultRate` it picks among all possible steps,
 * including faults. Returns undefined if the run is over.
 */
export function pickRandomStep(run: StepwiseRun, random: Random, faultRate: number): ScheduleStep | undefined {
  const next = run.next().map(({ step }) => step);
  if (next.length === 0) return undefined;
  if (random.chance(faultRate)) return random.pick([...next, ...run.faults().map(({ step }) => step)]);
  const progressSteps = next.filter(({ choice }) => progressChoices.includes(choice.do));
  if (progressSteps.length > 0 && random.chance(0.8)) return random.pick(progressSteps);
  // Take the earliest timer or RPC timeout (`give-up`), so that a timely heartbeat fires before an election timeout.
  const [timer] = next
    .filter(({ choice }) => choice.do === 'fire' || choice.do === 'give-up')
    .sort((a, b) => a.at - b.at);
  const requests = next.filter(({ choice }) => choice.do === 'ask');
  return timer && (requests.length === 0 || random.chance(0.6))
    ? timer
    : random.pick(requests.length > 0 ? requests : next);
}

/** The probability that random play considers faults for a step. */
const FAULT_RATE = 0.08;

/** Plays up to `steps` random steps. */
export async function playRandomSteps(run: StepwiseRun, random: Random, steps: number): Promise<void> {
  for (let index = 0; index < steps; index++) {
    const step = pickRandomStep(run, random, FAULT_RATE);
    if (!step) return;
    await run.play([step]);
  }
}
