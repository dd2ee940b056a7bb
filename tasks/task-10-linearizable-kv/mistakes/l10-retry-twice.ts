import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-RETRY-TWICE',
  title: 'a retry is sent as a new request, so the servers execute it again',
  symptom:
    'A reply is lost, the client retries, and the operation is executed twice. A repeated write can overwrite ' +
    "another client's newer value. A repeated cas finds the value that it wrote itself, and reports failure.",
  why:
    'Each attempt is a separate message, so a new seq for each message seems natural. But seq identifies the ' +
    'operation, and all attempts belong to the same operation.',
  hints: [
    "The leader has executed your client's request, but the reply is lost and the client retries. How does " +
      'this leader, or the next one, detect the duplicate?',
    "A client gives each command a sequence number. The state machine stores each client's latest number and " +
      'its result. For a duplicate, it returns the stored result without executing the command again (Raft §8, ' +
      'thesis §6.3).',
    'Increment state.seq once per operation, and build the request before the retry loop. Send the same clientId ' +
      'and seq in every attempt: task 7 uses only those two fields to detect duplicates.',
  ],
  source: 'Raft §8; thesis §6.3',
  step: 5,
  affects: ['perform'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'attempts of the same operation carried different clientId or seq values',
      seen: ({ clients }) =>
        clients.operations.some(
          ({ attempts }) => new Set(attempts.map(({ clientId, seq }) => `${clientId} ${seq}`)).size > 1,
        ),
    },
  ],
};
