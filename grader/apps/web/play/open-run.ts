import type { Schedule } from '../../../harness/cluster/schedule.ts';
import type { Reschedule } from '../../../learning/play/messages-in-flight.ts';
import type { PlaySetup, StartingPoint } from '../../../learning/play/play-setup.ts';
import type { PlayedRun } from '../../../learning/progress/played-run.ts';
import { prefersReducedMotion } from '../cluster/hooks.ts';
import type { PlaySession } from './play-session.ts';

type Setup = Pick<PlaySetup, 'task' | 'puzzle'>;

/** Opens a schedule in a starting point's cluster, and pauses at its end. */
export function openRun(
  session: PlaySession,
  { puzzle }: Setup,
  point: StartingPoint,
  schedule: Schedule,
  reschedules?: readonly Reschedule[],
): Promise<void> {
  const { runSetup, initialSteps, failed } = point;
  return session.open({
    runSetup,
    hasClock: !puzzle,
    failedSchedule: failed?.schedule,
    schedule,
    reschedules,
    fixedStepCount: initialSteps.length,
  });
}

/** Opens a starting point's cluster before anything has happened, and lets it run. */
export async function startRun(session: PlaySession, setup: Setup, point: StartingPoint): Promise<void> {
  const { failed: _failed, ...freshPoint } = point;
  await openRun(session, setup, freshPoint, point.initialSteps);
  if (!setup.puzzle && !prefersReducedMotion()) session.playback.run();
}

/** A session's run and its cursor. Unlike a saved run, it has the delays of the messages that are still on their way. */
export interface RunSnapshot {
  readonly point: StartingPoint;
  readonly schedule: Schedule;
  readonly reschedules: readonly Reschedule[] | undefined;
  readonly stepCount: number;
}

export function snapshotOf({ schedule, status, stepCount }: PlaySession, point: StartingPoint): RunSnapshot {
  return { point, schedule: [...schedule], reschedules: status?.reschedules, stepCount };
}

/** Opens a run again, and pauses where its cursor was. */
export async function openSnapshot(session: PlaySession, setup: Setup, snapshot: RunSnapshot): Promise<void> {
  const { point, schedule, reschedules, stepCount } = snapshot;
  await openRun(session, setup, point, schedule, reschedules);
  session.playback.goTo(session.rowAfter(stepCount));
}

/** Omits the cluster settings (`runSetup`) for a puzzle, whose name implies them. */
export function savedRunOf({ task, puzzle }: Setup, { runSetup }: StartingPoint, schedule: Schedule): PlayedRun {
  return { task, ...(puzzle ? { puzzle: puzzle.name } : runSetup && { runSetup }), schedule };
}
