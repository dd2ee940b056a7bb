import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-PENDING-BY-INDEX',
  title: 'a waiting client is found by the index alone, not by index and term',
  symptom:
    'A leader is deposed while clients wait. The next leader puts another entry at the same index. When that is applied, the client hears the result of another client’s command, as if its own had been executed.',
  why: 'While a server leads, each index in its log names one entry. Entries are overwritten only under other leaders, in later terms, and that is easy to forget.',
  fix: 'Also compare the term of the applied entry with the term in which the client’s entry was appended. The result is this client’s only if they are equal.',
  hints: [
    'The client waits for entry 3. Entry 3 is applied. How does your code know that it is the same entry 3?',
    'Two entries with the same index and term store the same command (Raft §5.3, Log Matching). The index alone is not enough, because a new leader may overwrite an entry that is not committed (Raft §5.3, Fig. 7).',
    'Each waiting client is kept with index and term. What was applied has both too: the index as a field, the term in its entry. Send the result only if both are equal. If only the index is, the client’s own entry is lost: you may tell it that the outcome is unknown, but never this result.',
  ],
  source: 'Raft §5.3, §8',
  affects: ['onApplied', 'onSteppedDown'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a client hears the result of another entry at the same index',
      seen: ({ rows }) =>
        rows({ test: 'tells no client the result of another entry', kind: 'wrong-reply', details: { ok: true } })
          .length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'clients whose own entry is applied are not answered rightly either',
      seen: ({ rows }) => rows({ test: 'answers the client whose entry was applied' }).length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a client was answered with a result that is not its command’s',
      seen: ({ broke }) => broke('ANSWER'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'onApplied doesn’t look at the term',
      find: (code) => {
        const applied = code.in('onApplied');
        return applied.calls('reply').length > 0 && !applied.reads('term', 'entry.term', '$1.entry.term')
          ? applied.calls('reply')[0]
          : undefined;
      },
      examples: {
        wrong: [
          'export function onApplied(s, { index, result }, ctx) { for (const w of s.waiting) if (w.index === index) ctx.reply(result, w.request); }',
        ],
        right: [
          'export function onApplied(s, { index, entry, result }, ctx) { for (const w of s.waiting) if (w.index === index && w.term === entry.term) ctx.reply(result, w.request); }',
        ],
      },
    },
  ],
};
