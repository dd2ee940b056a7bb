import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-GAP',
  title: 'the primary skips a sequence number',
  symptom:
    'The primary uses up a sequence number for a request that it rejects or has already seen. Later requests are committed but never executed, because they wait for the missing number.',
  why: 'The handler increments state.seq first and checks the request afterwards. That works as long as every request is valid and arrives once.',
  hints: [
    'A client gets no reply for 400 ms and retries. What is state.seq before and after the retry, and which pre-prepares have you sent?',
    'A replica executes a request once all lower numbers are executed (Castro & Liskov 1999, §4.2). A number that the primary never proposes blocks everything above it.',
    'Increment state.seq only after the last check that can reject the request, and then always send a pre-prepare with the new number.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 1,
  affects: ['onRequest'],
};
