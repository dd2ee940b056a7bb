import type { Evidence, Mistake } from '#mistake';

/** Whether a client recorded an operation as succeeded or failed although no attempt got a reply. */
const inventsOutcome = ({ clients }: Evidence): boolean =>
  clients.operations.some(
    ({ attempts, outcome }) =>
      attempts.length > 0 &&
      (outcome?.type === 'fail' || outcome?.type === 'ok') &&
      attempts.every(({ reply }) => reply === undefined),
  );

export const mistake: Mistake = {
  id: 'L10-CLIENT-DROPS-INFO',
  title: 'the client treats a missing reply as a success or a failure',
  symptom:
    'No reply arrives, but the client records the operation as failed or successful. Later a "failed" write ' +
    'shows up, or a "successful" one never does. The history is then not linearizable.',
  why:
    'A timeout looks like a failure. But it only means that no reply arrived. The operation may or may not have ' +
    'been executed.',
  hints: [
    'Your client sends a write and gets no reply. Can you describe one run in which the write took effect, and ' +
      "one in which it didn't? Can the client tell them apart?",
    'A pending operation may or may not have taken effect, so a checker of the history may complete it or leave it out (Herlihy & Wing 1990, §2). If the client says fail or ok, the checker loses that choice.',
    'Return ok only for a result, and fail only if the operation certainly did not take effect. In every other case, including a timeout, return info.',
  ],
  source: 'Herlihy & Wing 1990, §2',
  step: 4,
  affects: ['perform'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'the client reported ok or fail, although no attempt got a reply',
      seen: inventsOutcome,
    },
  ],
};
