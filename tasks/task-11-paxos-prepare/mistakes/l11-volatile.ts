import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-VOLATILE',
  title: 'the acceptor sends a promise before persisting it',
  symptom:
    'An acceptor promises, crashes, and restarts without the promise. Then it accepts a lower ballot, and two ' +
    'values are chosen.',
  why:
    'The reply is ready right after the comparison, so the write seems able to wait. Or the code persists before ' +
    'it sets promised, and so writes the old promise.',
  hints: [
    'A proposer relies on a promise as soon as it arrives. Which field must have survived if the acceptor ' +
      'restarts just then? What in your code makes sure of that?',
    'An acceptor must persist its promise before it sends the reply (Paxos Made Simple §2.5).',
    'When you promise, first set state.promised, then call ctx.persist(), then reply. A reply made after ' +
      'ctx.persist() waits for the write.',
  ],
  source: 'Paxos Made Simple §2.5',
  step: 6,
  affects: ['onPrepare'],
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'an acceptor sent a promise that was not on its disk',
      seen: ({ broke, paxos }) => broke('DUR') && paxos.unwrittenPromises.length > 0,
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'ctx.persist() is called before state.promised is set',
      seen: ({ cause }) => {
        const order = cause?.order ?? [];
        const write = order.findIndex(({ kind }) => kind === 'write');
        return write >= 0 && order.slice(write).some(({ field }) => field === 'promised');
      },
    },
  ],
};
