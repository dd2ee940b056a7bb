import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a client recorded an operation as failed after one attempt was rejected (error 11), although another had an
 * unknown outcome: no reply, a timeout (error 0) or a crash (error 13).
 */
const failsDespiteUnknownAttempt = ({ clients }: Evidence): boolean =>
  clients.operations.some(
    ({ attempts, outcome }) =>
      outcome?.type === 'fail' &&
      attempts.some(({ reply }) => reply?.type === 'error' && reply.code === 11) &&
      attempts.some(({ reply }) => reply === undefined || (reply.type === 'error' && [0, 13].includes(reply.code))),
  );

export const mistake: Mistake = {
  id: 'L10-DEFINITE-RETRY',
  title: 'the client reports the whole operation as failed because one attempt was rejected',
  symptom:
    'The first attempt gets no reply, and the second gets a definite error. The client reports failure, but ' +
    'the first attempt took effect.',
  why:
    'The last reply is definite, so it looks final. But it describes only one attempt. That server knows nothing ' +
    'about the other attempts.',
  hints: [
    'Your client sends a request to S1 and gets no reply. It retries at S2, which replies that it is not the ' +
      'leader. What does that tell you about the request to S1?',
    'A client retries because the first request may or may not have been executed (Raft §8, thesis §6.3). A ' +
      'rejection means that this attempt was not executed. It says nothing about other attempts.',
    'Keep one flag for the whole operation. Set it when an attempt ends with neither a result nor a definite ' +
      'error, and never clear it. Check the flag before you return fail.',
  ],
  source: 'Raft §8; thesis §6.3',
  step: 5,
  affects: ['perform'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'the client reported fail after one rejection, although another attempt had an unknown outcome',
      seen: failsDespiteUnknownAttempt,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the client also fails to report info when no attempt gets a reply',
      seen: ({ failed }) => failed('reports an operation as unknown when no reply arrives'),
    },
  ],
};
