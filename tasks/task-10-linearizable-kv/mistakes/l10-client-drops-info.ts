import type { Evidence, Mistake } from '#mistake';

const TEST = 'records what nobody answered as unknown';

/** Whether a client recorded an operation as succeeded or failed although no attempt got a reply. */
const inventsOutcome = ({ clients }: Evidence): boolean =>
  clients.operations.some(
    ({ test, attempts, outcome }) =>
      test === TEST &&
      (outcome?.type === 'fail' || outcome?.type === 'ok') &&
      attempts.every(({ reply }) => reply === undefined),
  );

export const mistake: Mistake = {
  id: 'L10-CLIENT-DROPS-INFO',
  title: 'the client says failed or done, though nobody has answered',
  symptom:
    'No answer came, and the client records the operation as failed, or as done. Later the value turns up after all, or never does, and no order of the operations explains what the other clients have seen.',
  why: 'A program wants to go on, and an error seems closest to no answer. But silence says something about the messages, and nothing about the operation.',
  fix: 'If the attempts got no answer, end the operation with { type: "info" }: it may take effect at any later time, or never.',
  hints: [
    'Your client has asked and heard nothing. Can you name two runs that look the same to it, one in which the write takes effect and one in which it doesn’t?',
    'A pending operation may or may not have taken effect, so a checker of the history may complete it or leave it out (Herlihy & Wing 1990, §2). If the client says fail or ok, the checker loses that choice.',
    'When the last attempt’s time is over, look at what you know. A result is ok. Nothing but definite refusals is fail. Everything else is info, timeouts included.',
  ],
  source: 'Herlihy & Wing 1990, §2',
  affects: ['perform'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'an operation ended as failed or done, though none of its attempts had been answered',
      seen: inventsOutcome,
    },
  ],
};
