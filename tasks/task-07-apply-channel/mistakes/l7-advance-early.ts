import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-ADVANCE-EARLY',
  title: 'lastApplied rises when an entry is handed to the machine, not when it has been applied',
  symptom:
    'lastApplied says 7 while the machine is still at 4. A snapshot or a read that relies on it gets a machine without entries 5 to 7. After a restart from that snapshot they are never applied.',
  why: 'Once an entry is in the queue, it is sure to be applied, and lastApplied looks like a handy mark for the end of the queue.',
  fix: 'Raise lastApplied as soon as the machine has applied the entry, with no await in between. For the end of a queue, keep a mark of your own.',
  hints: [
    'You have handed entry 5 to the machine, which needs a second. At this moment a snapshot copies machine, sessions and lastApplied. What is missing in the copy, and will anybody notice?',
    'lastApplied is the index of the highest log entry applied to the state machine (Raft Fig. 2, volatile state). A snapshot replaces the log up to lastApplied (Raft §7), so all these entries must be in the machine.',
    'Find the line that sets lastApplied. It belongs after the await for the machine, beside the update of the session and ctx.apply. If you need to know which entry to take next, read the end of your queue, or a field of state.own.',
  ],
  source: 'Raft Fig. 2 (volatile state), §7',
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'lastApplied named an entry that was not reported as applied yet',
      seen: ({ channel }) => channel.ahead.length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'entries are not applied rightly even one at a time',
      seen: ({ rows }) => rows({ tag: 'one-by-one', withoutTag: 'at-leader' }).length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'what is said to be applied was not',
      seen: ({ broke }) => broke('APPLY-ORDER'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'lastApplied is raised here, before the wait for the machine',
      find: (code) =>
        code
          .in('onCommitAdvanced')
          .writes('lastApplied')
          .find(({ after, afterAwait }) => !afterAwait && after.calls('execute').length > 0),
      examples: {
        wrong: [
          'export async function onCommitAdvanced(s, ctx) { s.lastApplied = s.commitIndex; ctx.apply(1, {}, await ctx.execute(s.machine, {})); }',
        ],
        right: [
          'export async function onCommitAdvanced(s, ctx) { const r = await ctx.execute(s.machine, {}); s.lastApplied++; ctx.apply(1, {}, r); }',
        ],
      },
    },
  ],
};
