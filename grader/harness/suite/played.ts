import type { Schedule } from '../cluster/schedule.ts';
import { hasFailed, type Run } from '../cluster/simulation.ts';
import type { OpenNode } from '../cluster/held-node.ts';
import { playByHand } from '../protocol/by-hand.ts';
import type { Stage } from '../protocol/stage.ts';
import { reachOf } from '../telling/reach.ts';
import { repeatRun } from './cause/repeat-run.ts';
import { failOver } from './failed-run.ts';
import type { Session } from './session.ts';

/** Plays a run again that somebody has played by hand. */
export function definePlayed(session: Session) {
  return async function played(schedule: Schedule, stage?: Stage): Promise<void> {
    const during = 'as it was played';
    const holder = await session.holding([0]);
    holder.during = during;
    const play = async (open: OpenNode): Promise<Run> =>
      (await playByHand(session.binding.part, schedule, open, stage)).run;
    const run = await play((birth) => holder.openNode(0, birth));
    session.tell(run, { during }, 'whole');
    if (hasFailed(run)) {
      session.canRepeat(repeatRun(play));
      await failOver(session, run, null, { during, culprits: [] });
    }
    session.seal(run.trace.hash());
    session.count(run.handled, reachOf(run.trace.events));
  };
}
