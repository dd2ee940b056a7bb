import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-CHOSEN-FORGOTTEN',
  title: "an acceptor's promise leaves out slots that it knows to be chosen",
  symptom:
    'A lagging server becomes the leader. It gets a no-op or a different command chosen in a slot that the ' +
    'others executed long ago. From then on, the state machines diverge.',
  why:
    'A chosen value is final, so its vote looks safe to delete. But the candidate may not know that the value is ' +
    'chosen. It can only find out from the promises.',
  hints: [
    'S1 and S2 have chosen and executed slot 1, which S3 missed. S3 sends S2 a prepare starting at slot 1, and ' +
      'S2 reports nothing there. What does S3 propose in slot 1?',
    "A promise reports the acceptor's latest vote in every slot that the prepare covers. That includes chosen " +
      'slots, because promises exist to protect chosen values (Paxos Made Simple §2.2, §3).',
    'In onPrepare, build the report from state.accepted, fromSlot and toSlot only. Ignore state.chosen and ' +
      "state.lastApplied. Don't delete from state.accepted when you learn a slot.",
  ],
  fixes: {
    onPrepare:
      'In onPrepare, report every vote in state.accepted from fromSlot to toSlot, even in slots that are chosen or executed. Ignore state.chosen and state.lastApplied.',
    learn:
      'Leave state.accepted unchanged in learn. Later promises must still report the vote in a slot that is chosen and executed.',
  },
  source: 'Paxos Made Simple §2.2 (P2c), §3',
  step: 2,
  affects: ['onPrepare', 'learn'],
};
