import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITER-INDEX',
  title: 'when the leadership changes, a waiting client hears the wrong result, or nothing',
  symptom:
    'A leader is deposed while clients wait. One of them waits for ever. Or the next leader puts another entry at the same index, and when that is applied, the client hears a result that is not its own.',
  why: 'While a server leads, each index names one entry, and all that it appends seems sure to be applied. Neither holds after it is deposed.',
  fix: 'Send a result only if the client’s index and term are those of the applied entry. When you step down, tell each client whose entry isn’t committed that the outcome is unknown.',
  hints: [
    'A client waits for entry 3, and this server no longer leads. What can happen to entry 3 now, and in which of these cases does your client hear the truth?',
    'Index and term together identify an entry (Raft §5.3, Log Matching); a new leader may overwrite one that is not committed. A client that gets no result asks again (Raft §8), so it has to hear that there is none.',
    'When you look for clients that wait for an applied entry, compare its term as well: another term at that index means that the client’s own entry is lost. In onSteppedDown, answer each client whose entry isn’t committed with { ok: false, error: "unknown" }, and take it off the list, so that it is answered once.',
  ],
  source: 'Raft §5.3, §8',
  affects: ['onCommitAdvanced', 'onSteppedDown'],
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
      weight: 4,
      says: 'clients that wait when the leadership ends hear nothing',
      seen: ({ rows }) =>
        rows({
          test: 'tells waiting clients the truth when it steps down',
          tag: 'uncommitted-waiters',
          kind: 'no-reply',
        }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'clients whose own entry is applied are not answered rightly either, or it is not applied rightly',
      seen: ({ rows }) => rows({ test: 'applies what is committed, and answers who waits for it' }).length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a client was answered with a result that is not its command’s, or not at all',
      seen: ({ broke }) => broke('ANSWER') || broke('LIVE'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'waiting clients are answered here without a look at the term',
      find: (code) => {
        const channel = code.in('onCommitAdvanced');
        return channel.reads('term', 'waiting[].term', 'entry.term') ? undefined : channel.calls('reply')[0];
      },
      examples: {
        wrong: [
          'export function onCommitAdvanced(s, ctx) { for (const w of s.waiting) if (w.index === s.lastApplied) ctx.reply({ ok: true }, w.request); }',
        ],
        right: [
          'export function onCommitAdvanced(s, ctx) { const entry = s.log[s.lastApplied - 1]; for (const w of s.waiting) if (w.index === s.lastApplied && w.term === entry.term) ctx.reply({ ok: true }, w.request); }',
        ],
      },
    },
  ],
};
