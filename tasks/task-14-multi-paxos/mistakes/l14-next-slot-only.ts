import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NEXT-SLOT-ONLY',
  title: 'phase 1 covers one slot instead of all open ones',
  symptom:
    'A leader crashes while several slots are open. The next leader learns about only one of them. The others ' +
    'either stay open and block execution, or get a second value.',
  why:
    'The next command goes into the next slot, so preparing only that slot seems enough. But other open slots ' +
    'may hold values that are chosen, or may still be chosen. The new leader must complete all of them.',
  hints: [
    'S1 crashed after some servers had accepted slots 4, 5 and 6. Which of these slots does the next phase 1 cover in your code? How will any server learn the values of the others?',
    "With one prepare, a new leader runs phase 1 for all slots that it doesn't know to be chosen. Each " +
      'acceptor reports its accepted values in all those slots (Paxos Made Simple §3).',
    'Make phase 1 cover every open slot. Leave toSlot out of the prepare. In a promise, report every vote from fromSlot on, up to toSlot if there is one. Use every slot that a promise reports, not only the first.',
  ],
  fixes: {
    'startPrepare': 'Leave toSlot out of the prepare, so that it covers every slot from fromSlot on.',
    'onPrepare':
      'In onPrepare, report every vote in state.accepted from fromSlot to toSlot. If toSlot is absent, there is no upper limit.',
    'onPromise':
      'When you take over, go through every slot that any of the promises reports, not only the first. In each, propose the value with the highest ballot.',
  },
  source: 'Paxos Made Simple §3',
  step: 2,
  affects: ['startPrepare', 'onPrepare', 'onPromise'],
};
