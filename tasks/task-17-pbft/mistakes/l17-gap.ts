import type { Mistake } from '#mistake';

const numbering = 'gives each request that its client has signed a number';

export const mistake: Mistake = {
  id: 'L17-GAP',
  title: 'the primary skips a sequence number',
  symptom:
    'The primary refuses a request, or knows it already, and uses up a number for it all the same. Every later request is committed, and none is ever executed: they all wait for the missing number.',
  why: 'The handler raises the number first and checks the request afterwards. As long as every request is valid and arrives once, that makes no difference.',
  fix: 'Raise state.seq only when you are certain to send the pre-prepare.',
  hints: [
    'A client gets no reply for 400 ms and asks again. What is state.seq before and after, and which pre-prepares have you sent?',
    'A replica executes a request once all lower numbers are executed (Castro & Liskov 1999, §4.2). A number that the primary never proposes blocks everything above it.',
    'Move the line that raises state.seq below every return.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['onRequest'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the primary skips a number',
      seen: ({ rows }) =>
        rows({ test: numbering, tag: 'valid-after-tampered', kind: 'no-pre-prepare', details: { seq: 1 } }).length >
          0 || rows({ test: numbering, tag: 'client-retry', kind: 'sequence-gap' }).length > 0,
    },
  ],
};
