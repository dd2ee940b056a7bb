import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-FOLLOWER-REPLY',
  title: 'every server that applies an entry answers, though the client asked only one',
  symptom:
    'A follower applies an entry while it handles AppendEntries, and sends the client’s result to the leader as its reply. The leader can’t read that and counts no success. And with a guessed request number, the wrong client is answered.',
  why: 'The result is known where the entry is applied, and a client is waiting for it. But all servers apply the entry, and the client asked only one of them.',
  fix: 'Report results with ctx.apply and answer nobody. The part that handles the clients knows who is waiting.',
  hints: [
    'Five servers apply the same entry. How many answers should the client get, and what is ctx.request on the other four?',
    'The leader applies the entry and returns the result to the client (Raft §5.3, §8). The other servers apply it only to keep their state machines the same.',
    'Remove every ctx.reply from applyCommitted. It only reports index, entry and result with ctx.apply.',
  ],
  source: 'Raft §5.3, §8',
  affects: ['applyCommitted'],
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'a server sent a client’s result to another server, or to the wrong client',
      seen: ({ broke }) => broke('REPLIES') || broke('ANSWER'),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it answers while it applies',
      seen: ({ rows }) => rows({ kind: 'replied-while-applying' }).length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code that applies the entries also replies',
      find: (code) => code.in('applyCommitted').calls('reply')[0],
      examples: {
        wrong: [
          'export function applyCommitted(s, ctx) { const result = { ok: true }; ctx.apply(1, s.log[0], result); ctx.reply(result); }',
          'export function applyCommitted(s, { reply, apply }) { apply(1, {}, null); reply(null, 3); }',
        ],
        right: ['export function applyCommitted(s, ctx) { ctx.apply(1, s.log[0], { ok: true, value: null }); }'],
      },
    },
  ],
};
