// Random series of events, and random clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed
// sample.

import { drawList, property, shuffled, swarm, vrRules, vrSpace, type FuzzTarget, type Random } from '#harness/suite';
import { historyRow, ReplicaHistory, type LogShape } from './rows.ts';
import { sizes } from './sizes.ts';

/** The lesson step that introduces each kind of event. A generator that takes a `step` leaves out later events. */
const STEP_OF = { startView: 3, recovery: 4, peerRestart: 5, viewChangeDuringRecovery: 6 };
const LAST_STEP = 6;

const drawShape = (random: Random, view: number): LogShape => [
  view,
  random.pick([2, 3, 4, 9, 10]),
  random.between(0, 2),
];

/** Adds a random event to `history`, but never a DoViewChange, a RecoveryResponse or a peer's restart. */
function drawEvent(random: Random, history: ReplicaHistory, step: number): void {
  const { expected, others } = history;
  const view = Math.max(1, expected.view + random.pick([0, 0, 1, -1, 2]));
  const isBackupIn = (otherView: number): boolean => others.includes(history.primary(otherView));
  const mayStartView = step >= STEP_OF.startView && isBackupIn(view);
  if (expected.status === 'normal' && random.chance(0.3)) history.append();
  if (random.chance(0.15) && step >= STEP_OF.recovery) history.recovery(random.pick(others));
  else if (expected.status === 'recovering' && step < STEP_OF.viewChangeDuringRecovery) history.timeout();
  else if (random.chance(0.15) && (expected.status !== 'normal' || isBackupIn(expected.view))) history.timeout();
  else if (random.chance(0.25) && mayStartView) history.startView(drawShape(random, view));
  else if (random.chance(0.1) && mayStartView && view > expected.view && expected.status !== 'recovering')
    history.missedView(view);
  else history.startViewChange(view, random.pick(others));
}

export const anyBackup = ({ step = LAST_STEP } = {}): FuzzTarget =>
  property({
    rule: vrRules.viewChange,
    weight: 4,
    row: (random) => {
      const history = new ReplicaHistory(
        random.between(1, 3),
        random.pick(['S1', 'S2', 'S3']),
        drawShape(random, random.pick([0, 8, 98])),
      );
      drawEvent(random, history, step);
      drawList(random, 14, () => drawEvent(random, history, step));
      return historyRow({
        name: 'a generated series of events',
        tags: ['generated'],
        history,
        because: 'A replica must handle each event as the lesson says, and must change and send nothing else.',
      });
    },
  });

export const anyPrimary = ({ step = LAST_STEP } = {}): FuzzTarget =>
  property({
    rule: vrRules.newLog,
    weight: 4,
    row: (random) => {
      const f = random.between(1, 3);
      const baseView = random.pick([0, 8, 98]);
      const drawLog = (): LogShape => drawShape(random, baseView + random.between(0, 2));
      const history = new ReplicaHistory(f, 'S1', drawLog());
      const firstViewAsPrimary = Math.ceil((baseView + 3) / (2 * f + 1)) * (2 * f + 1);
      for (const view of [firstViewAsPrimary, firstViewAsPrimary + 2 * f + 1]) {
        history.startViewChange(view, ...history.others);
        for (const from of shuffled(history.others, random).slice(0, random.between(f - 1, f + 1))) {
          const shape = drawLog();
          history.doViewChange(view, from, shape);
          if (random.chance(0.2)) history.doViewChange(view, from, shape);
          if (random.chance(0.2) && step >= STEP_OF.peerRestart) history.peerRestarted(from);
        }
      }
      return historyRow({
        name: 'generated logs',
        tags: ['generated'],
        history,
        because:
          'Among f + 1 current DoViewChanges, the primary chooses the highest lastNormalView, and then the longest log.',
      });
    },
  });

export const anyRecovery = ({ step = LAST_STEP } = {}): FuzzTarget =>
  property({
    rule: vrRules.recovery,
    weight: 4,
    row: (random) => {
      const history = new ReplicaHistory(random.between(1, 3), random.pick(['S1', 'S2', 'S3']), 'recovering');
      let view = random.pick([0, 8, 98]);
      drawList(random, 16, () => {
        if (random.chance(0.15)) view += random.pick([1, history.others.length + 1]);
        if (random.chance(0.15)) drawEvent(random, history, step);
        else if (random.chance(0.1) && step >= STEP_OF.peerRestart) history.peerRestarted(random.pick(history.others));
        else history.response(random.pick(history.others), view, random.chance(0.15) ? { nonce: 1, length: 2 } : {});
      });
      return historyRow({
        name: 'generated responses',
        tags: ['generated'],
        history,
        because:
          'Recovery needs f + 1 current responses. One must come from the primary of the highest view among them.',
      });
    },
  });

export const targets: readonly FuzzTarget[] = [
  swarm(vrSpace, { converges: true, outlasts: true, sizes: [sizes] }),
  anyBackup(),
  anyPrimary(),
  anyRecovery(),
];
