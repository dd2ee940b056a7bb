import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-FROM-SLOT',
  title: 'a promise leaves out the value accepted in fromSlot itself',
  symptom:
    'A new leader hears of no value in its first open slot. It proposes a no-op or a new command there, although another value may already be chosen.',
  why: 'fromSlot looks like the last slot that the candidate knows, so the code reports only later slots. But it is the first slot that the candidate does not know to be chosen.',
  hints: [
    'A candidate has executed slots 1 to 3, and sends a prepare with fromSlot 4. What does it know about slot 4?',
    'An acceptor reports its accepted value in every slot that the prepare covers (Paxos Made Simple §3). The first of those slots is fromSlot.',
    'Wherever you collect the accepted values for a promise, skip only the slots below fromSlot or above toSlot.',
  ],
  source: 'Paxos Made Simple §3',
  step: 2,
  affects: ['onPrepare'],
};
