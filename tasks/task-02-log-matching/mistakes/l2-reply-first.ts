import type { Evidence, Mistake } from '#mistake';

/**
 * Whether the follower replies before persisting. If some failed test case has a wrong log, only the cases that change
 * nothing but the term count.
 */
function repliesBeforePersisting({ rows }: Evidence): boolean {
  const areLogsCorrect = rows().every(({ kind, field }) => kind !== 'state' || field !== 'log');
  return rows({ test: 'writes to disk before it answers', kind: 'reply-before-write' }).some(
    ({ tags }) => areLogsCorrect || tags.includes('term-change-only'),
  );
}

export const mistake: Mistake = {
  id: 'L2-REPLY-FIRST',
  title: 'the server replies before what the reply promises is on disk',
  symptom:
    'A follower confirms entries, or a term, and crashes. After the restart they are gone, but the leader has counted them, and a committed entry may be lost.',
  why: 'Once the log is right, the reply seems to come next, and the write looks like a detail for later. Or the write is missing on one path: a refusal in a later term, a replaced entry, a heartbeat.',
  fix: 'On every path that changes currentTerm, votedFor or the log, persist first and reply afterwards.',
  hints: [
    'The follower crashes right after it has sent its reply. What is on its disk then, and what does the leader believe?',
    'Persistent state is updated on stable storage before a server responds to an RPC (Raft Fig. 2, persistent state on all servers); currentTerm is part of it.',
    'Follow each path from the start of the function to a reply, refusals included. If a persistent field changes on that path, call ctx.persist() after the last change and before the reply.',
  ],
  source: 'Raft Fig. 2 (persistent state)',
  affects: ['onAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'it replies before it has written, or never writes',
      seen: repliesBeforePersisting,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'some messages are not answered at all, or their term is not adopted',
      seen: ({ rows }) =>
        rows({ kind: 'result', field: '' }).some(({ value }) => value === undefined) ||
        rows({ kind: 'state', field: 'currentTerm' }).length > 0,
    },
    {
      kind: 'trace',
      weight: -4,
      says: 'what it had promised was deleted again, though nothing contradicted it',
      seen: ({ appends }) => appends.some(({ lostEntries }) => lostEntries),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server replied while it had the entries, or the term, only in memory',
      seen: ({ broke, appends }) => broke('DUR') && appends.some(({ wasUnwritten }) => wasUnwritten),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a server sent a promise before it was on its disk',
      seen: ({ broke }) => broke('DUR'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the reply is made before the write, or nothing is written at all',
      find: (code) => {
        const handler = code.in('onAppendEntries');
        const earlyReply = handler.calls('reply').find(({ after }) => after.calls('persist').length > 0);
        return earlyReply ?? (handler.calls('persist').length === 0 ? handler : undefined);
      },
      examples: {
        wrong: [
          'export function onAppendEntries(s, m, ctx) { ctx.log.append(s, ...m.entries); ctx.reply({ term: s.currentTerm, success: true }); void ctx.persist(); }',
          'export function onAppendEntries(s, m, ctx) { ctx.log.append(s, ...m.entries); return { term: s.currentTerm, success: true }; }',
          'export function onAppendEntries(s, m, { reply, persist }) { if (m.term > s.currentTerm) { s.currentTerm = m.term; reply({ success: false }); persist(); return; } }',
        ],
        right: [
          `export function onAppendEntries(s, m, ctx) {
            const answer = (success) => { ctx.reply({ term: s.currentTerm, success }); };
            if (m.term < s.currentTerm) { answer(false); return; }
            void ctx.persist();
            answer(true);
          }`,
          'export async function onAppendEntries(s, m, ctx) { if (m.term < s.currentTerm) { ctx.reply({ success: false }); return; } await ctx.persist(); return { success: true }; }',
        ],
      },
    },
  ],
};
