import { randomFor, type Random } from '../../kernel/random.ts';
import type { ObservedRun } from '../reactions.ts';
import { leadAgain } from './lead-again.ts';
import { MilestoneReader } from './milestones.ts';
import { mixPhases, rivals } from './mixed-phases.ts';
import { CHOICES } from './odds.ts';
import { outlastRounds } from './outlast.ts';
import { lostElection, sharedDisk, sharedVoter } from './overlap.ts';
import { Phase, type SearchContext } from './phase.ts';
import { repeatRoles } from './repeat-roles.ts';
import type { SearchTarget, SinglePhase } from './search-target.ts';
import { SteeredCluster, type Steps } from './steered-cluster.ts';

/*
 * The search reaches situations that no script foresaw. Scripts remain where they are cheaper, tell a lesson's story,
 * or let the diagnosis name a mistake.
 *
 * A run is a series of short phases, each of which lets one group of servers work, usually a bare quorum. A phase has a
 * seed of its own, so shrinking can remove others. No server's timer fires early, because a correct design may rely on
 * a lease.
 *
 * Reaching a faulty state is not enough, because healing the faults usually repairs it. So the phases end in probes
 * (`probes.ts`), which look for the harm while the faults still hold.
 *
 * A search is an ordinary scenario, so its failures can be shrunk, replayed and played. Runs don't learn from each
 * other, so a seed is enough to replay one.
 */

const SINGLE_PHASES: Readonly<Record<SinglePhase, (phase: Phase) => Steps<unknown>>> = {
  vote: sharedVoter,
  disk: sharedDisk,
  'lost-election': lostElection,
  rivals,
};

/** Draws the seeds of a run's phases. */
export function drawPhaseSeeds(random: Random): readonly number[] {
  return Array.from({ length: random.pick(CHOICES.phasesPerRun) }, () => random.next());
}

/** Runs the phases with these seeds. */
export function* runSearch(run: ObservedRun, target: SearchTarget, seeds: readonly number[]): Steps {
  const { random } = run;
  const { focus, endedBy = 'partition' } = target;
  const changesRounds = focus !== undefined && !isSinglePhase(focus);
  // Pausing the outsiders saves events, but a leader that was replaced must go on believing that it leads.
  const outsidersRun = changesRounds && (endedBy === 'partition' || endedBy === 'decision');
  const cluster = new SteeredCluster(run, target, outsidersRun);
  const context: SearchContext = {
    cluster,
    target,
    milestones: new MilestoneReader(run.events, target.reportOf),
    rates: {
      restart: target.crashes ? random.pick(CHOICES.rates.restart) : 0,
      oldMessages: random.pick(CHOICES.rates.oldMessages),
      loss: random.pick(CHOICES.rates.loss),
      sameLeader: random.pick(CHOICES.rates.sameLeader),
    },
  };
  const phases = seeds.map((seed) => new Phase(context, randomFor(seed, 'phase')));
  const whole = new Phase(context, random);
  yield* cluster.takeControl();
  if (focus === undefined) yield* mixPhases(phases, whole, run.seed);
  else if (focus === 'roles') yield* repeatRoles(phases, whole);
  else if (focus === 'return') yield* leadAgain(whole, run.seed);
  else if (isSinglePhase(focus)) yield* SINGLE_PHASES[focus](whole);
  else yield* outlastRounds(whole, focus, run.seed);
  yield* cluster.releaseControl();
}

function isSinglePhase(focus: string): focus is SinglePhase {
  return Object.hasOwn(SINGLE_PHASES, focus);
}
