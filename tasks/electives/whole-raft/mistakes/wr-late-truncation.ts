import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LATE-TRUNCATION',
  title: "a late message shortens a follower's log",
  symptom: 'A follower deletes entries that it has acknowledged, and the next leader lacks a committed entry.',
  why: 'Replacing everything after the previous index is simple, and right if messages arrive in order.',
  hints: [
    'A follower has entries 1 to 3. Then an old message with only entry 2 arrives. What happens to entry 3?',
    'A follower deletes an entry only if it conflicts with a new one: the same index, but another term (Raft Fig. 2, AppendEntries, receiver 3).',
    'Compare the new entries with your log one by one. Truncate at the first different term, and otherwise only append.',
  ],
  source: 'Raft §5.3, Fig. 2',
  step: 2,
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: "a message made a server delete an entry that the message's sender committed",
      seen: ({ broke, deletionsOfSendersEntry }) => broke('SMS') && deletionsOfSendersEntry.length > 0,
    },
  ],
};
