import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-HOLE',
  title: "an empty slot stays open, and the slots after it can't be executed",
  symptom:
    'Slot 5 is chosen, but nothing was ever proposed in slot 4. Later commands are chosen but never executed, ' +
    'so their clients wait for ever.',
  why:
    'No promise reports a value in that slot, so there seems to be nothing to do. New commands go after the last ' +
    'slot, so the gap is never filled.',
  hints: [
    'A slot can be executed only once a value is chosen in it. If no promise reports a vote there, which values ' +
      'may the new leader propose? Which of them would do no harm?',
    'Commands are executed in slot order, so a gap blocks all later slots. A new leader fills each gap with a ' +
      'no-op, which changes nothing (Paxos Made Simple §3).',
    'When you become the leader, go through every slot from fromSlot to the highest one that the promises report. ' +
      'Where no promise reports a value, propose a command whose op is "noop".',
  ],
  source: 'Paxos Made Simple §3',
  step: 7,
  affects: ['startPrepare', 'onPromise'],
};
