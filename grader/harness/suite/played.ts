import type { Schedule } from '../cluster/schedule.ts';
import { hasFailed, type Run } from '../cluster/simulation.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import { playManualRun } from '../protocol/manual-run.ts';
import type { RunSetup } from '../protocol/stage.ts';
import { failureOfRun } from './failed-run.ts';
import { reachOf } from './reach.ts';
import type { Session } from './session.ts';

/**
 * Creates the suite function `played`, which replays as a test the steps that a user chose in `grade play`. `stage` is
 * the cluster configuration of that run, and `standIns` are the functions that the reference supplied.
 */
export function definePlayed(session: Session) {
  return async function played(schedule: Schedule, stage?: RunSetup, standIns: readonly string[] = []): Promise<void> {
    if (standIns.length > 0) session.loader.useStandIns(standIns);
    const during = 'as it was played';
    const host = await session.loader.loadSubmission([0]);
    // Names the run in the report of a hang.
    host.during = during;
    const play = async (open: OpenNode): Promise<Run> =>
      (await playManualRun(session.binding.part, schedule, open, stage)).run;
    const run = await play((init) => host.openNode(0, init));
    session.reporter.transcript(run, { during }, 'whole');
    if (hasFailed(run))
      throw failureOfRun({ kind: 'run', run, origin: { during, seed: run.seed }, play }, session.binding.part);
    session.record.addHash(run.trace.hash());
    session.record.addRun(run.handled, reachOf(run.trace.events));
  };
}
