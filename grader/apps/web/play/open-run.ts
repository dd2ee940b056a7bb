import type { Schedule } from '../../../harness/cluster/schedule.ts';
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
): Promise<void> {
  const { runSetup, initialSteps, failed } = point;
  return session.open({
    runSetup,
    hasClock: !puzzle,
    failedSchedule: failed?.schedule,
    schedule,
    fixedStepCount: initialSteps.length,
  });
}

/** Opens a starting point's cluster before anything has happened, and lets it run. */
export async function startRun(session: PlaySession, setup: Setup, point: StartingPoint): Promise<void> {
  const { failed: _failed, ...freshPoint } = point;
  await openRun(session, setup, freshPoint, point.initialSteps);
  if (!setup.puzzle && !prefersReducedMotion()) session.playback.run();
}

/** Omits the cluster settings (`runSetup`) for a puzzle, whose name implies them. */
export function savedRunOf({ task, puzzle }: Setup, { runSetup }: StartingPoint, schedule: Schedule): PlayedRun {
  return { task, ...(puzzle ? { puzzle: puzzle.name } : runSetup && { runSetup }), schedule };
}
