import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-LEAKS',
  title: 'the no-op changes something: the state, the results or the sessions',
  symptom:
    'A key that nobody put turns up, an entry is refused as an unknown operation, or the sessions hold a client that does not exist.',
  why: 'Any entry of the new term would commit the earlier ones, so a marker key or an invented command seems just as good.',
  fix: 'Use the machine’s own operation for this, noop, without a clientId and seq.',
  hints: [
    'Every server applies your entry like any other. What is different afterwards: a key, a result, a session?',
    'The entry at the start of a term is a no-op: it goes through the log and the machine, and changes nothing (Raft §8). Sessions belong to clients (§8, thesis §6.3).',
    'The command’s op is noop. Leave out clientId and seq: together they open a session. You may add other fields.',
  ],
  source: 'Raft §8',
  affects: ['onElected'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the command that was added is not a bare no-op',
      seen: ({ rows }) => rows({ test: 'adds an entry that does nothing', kind: 'not-a-no-op' }).length > 0,
    },
  ],
};
