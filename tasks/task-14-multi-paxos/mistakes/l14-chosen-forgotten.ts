import type { Evidence, Mistake } from '#mistake';

const promiseTest = 'promises for all slots, and tells of each';

/** Whether the test cases show promises that report open slots correctly, but omit slots known to be chosen. */
const omitsChosenSlots = ({ rows }: Evidence): boolean =>
  rows({ test: promiseTest, tag: 'chosen-slots', kind: 'slot-not-reported' }).length > 0 &&
  rows({ test: promiseTest, tag: 'open-slots' }).length === 0;

export const mistake: Mistake = {
  id: 'L14-CHOSEN-FORGOTTEN',
  title: 'an acceptor’s promise leaves out slots that it knows to be chosen',
  symptom:
    'A server that was away becomes leader. In a slot that the others executed long ago, it gets a no-op or another command chosen. From there on their machines differ.',
  why: 'A chosen value is settled, so its vote looks like something to clean up. But the server that asks doesn’t know that it is chosen, and only the promises can tell it before it proposes.',
  fix: 'Keep the vote in state.accepted after the slot is chosen and executed. Report it in every promise whose prepare covers that slot.',
  hints: [
    'S1 and S2 have chosen and executed slot 1. S3 was away, and asks S2 for a promise from slot 1 on. S2 reports nothing there. What does S3 propose in slot 1?',
    'In every slot that the prepare covers, a promise reports the highest-numbered proposal that the acceptor has accepted. Chosen slots are no exception: promises exist to protect them (Paxos Made Simple §2.2, §3).',
    'In onPrepare, go only by state.accepted, fromSlot and toSlot, not by state.chosen or state.lastApplied. And remove nothing from state.accepted when you learn a slot.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c), §3',
  affects: ['onPrepare', 'learn'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'its promise leaves out slots that it knows to be chosen',
      seen: omitsChosenSlots,
    },
  ],
};
