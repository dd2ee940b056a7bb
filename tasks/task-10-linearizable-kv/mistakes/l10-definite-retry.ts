import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a client recorded an operation as failed after one attempt was refused (error 11), although another had an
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
  title: 'one attempt is refused, and the client calls the whole operation failed',
  symptom:
    'The first attempt gets no answer, the next one a definite refusal, and the client says that its operation has failed. But the first attempt took effect.',
  why: 'The last answer is the latest news, and it is definite. But it is about one message. Its sender doesn’t know what became of the others.',
  fix: 'Remember whether any attempt got no answer, or an indefinite one. From then on the operation can end with a result, or as unknown, but never as failed.',
  hints: [
    'Your client asks S1 and hears nothing. It asks S2, and S2 says: I don’t lead, I have done nothing. What does that tell you about your request to S1?',
    'A client retries because the first request may or may not have been executed (Raft §8, thesis §6.3). A refusal says that this copy was not executed. It says nothing about another copy.',
    'Keep one flag for the whole operation. Set it when an attempt ends without an answer, or with anything but a result or a definite error, and never clear it. Check it before you say that the operation has failed.',
  ],
  source: 'Raft §8; thesis §6.3',
  affects: ['perform'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'an operation was called failed after an attempt without a certain answer, because another one was refused',
      seen: failsDespiteUnknownAttempt,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'what nobody has answered is not recorded as unknown either',
      seen: ({ failed }) => failed('records what nobody answered as unknown'),
    },
  ],
};
