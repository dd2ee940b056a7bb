import type { OpenNode } from '../../cluster/hosted-node.ts';
import type { Schedule } from '../../cluster/schedule.ts';
import { hasFailed, type Run } from '../../cluster/simulation.ts';
import { playManualRun } from '../../protocol/manual-run.ts';
import type { RunSetup } from '../../protocol/run-setup.ts';
import { failureOfRun } from '../failed-run.ts';
import { reachOf } from '../reach.ts';
import type { SuiteRun } from '../suite-run.ts';

/**
 * Creates the suite function `played`, which replays as a test the steps that a user chose in `grade play`. `runSetup` is
 * the cluster configuration of that run, and `standIns` are the functions that the reference supplied.
 */
export function definePlayed(suiteRun: SuiteRun) {
  return async function played(
    schedule: Schedule,
    runSetup?: RunSetup,
    standIns: readonly string[] = [],
  ): Promise<void> {
    if (standIns.length > 0) suiteRun.loader.useStandIns(standIns);
    const during = 'as it was played';
    const host = await suiteRun.loader.loadSubmission([0]);
    // Names the run in the report of a hang.
    host.during = during;
    const play = async (open: OpenNode): Promise<Run> =>
      (await playManualRun(suiteRun.binding.part, schedule, open, runSetup)).run;
    const run = await play((init) => host.openNode(0, init));
    suiteRun.reporter.transcript(run, { during }, 'whole');
    if (hasFailed(run))
      throw failureOfRun({ kind: 'run', run, origin: { during, seed: run.seed }, play }, suiteRun.binding.part);
    suiteRun.record.addHash(run.trace.hash());
    suiteRun.record.addRun(run.handled, reachOf(run.trace.events));
  };
}
