import type { Evidence, Mistake, WrongRow } from '#mistake';

const isWronglyAccepted = ({ value, should }: WrongRow): boolean => value === true && should === false;

/**
 * Whether the follower wrongly accepts heartbeats, but no messages with entries. `rows` returns the failed test cases.
 */
function acceptsHeartbeatsOnly({ rows }: Evidence): boolean {
  const heartbeats = rows({ test: 'checks a heartbeat like any other message' }).some(isWronglyAccepted);
  return heartbeats && !rows({ test: 'compares the previous entry by index and by term' }).some(isWronglyAccepted);
}

export const mistake: Mistake = {
  id: 'L2-HEARTBEAT-SKIP',
  title: 'a heartbeat is confirmed without the consistency check',
  symptom:
    'A follower whose log differs answers a heartbeat with success. The leader concludes that the logs match up to prevLogIndex, stops looking for the index where they really agree, and counts entries that are not there.',
  why: 'A heartbeat brings no entries, so it looks like a mere sign of life, and an early return keeps the rest of the function tidy.',
  fix: 'Treat every AppendEntries alike: the same check, whether it carries entries or not.',
  hints: [
    'What does the leader conclude from a success? Does that depend on whether the message carried entries?',
    'A heartbeat is an AppendEntries without entries; the receiver’s steps make no exception for it (Raft §5.2; Fig. 2, AppendEntries RPC, receiver 2).',
    'Before the check at prevLogIndex, let nothing depend on the number of entries. Without entries, the steps that delete and append have nothing to do anyway.',
  ],
  source: 'Raft §5.3, Fig. 2 (receiver 2)',
  affects: ['onAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'heartbeats succeed where the logs differ, and messages with entries don’t',
      seen: acceptsHeartbeatsOnly,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a server confirmed a heartbeat without having the entry at prevLogIndex',
      seen: ({ appends }) =>
        appends.some(
          ({ reply, message, previous }) =>
            reply?.success === true && message.entries.length === 0 && previous !== message.prevLogTerm,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'whether prevLogTerm is compared depends on the number of entries',
      find: (code) =>
        code
          .in('onAppendEntries')
          .comparisons.filter(({ left, right }) => left.reads('prevLogTerm') || right.reads('prevLogTerm'))
          .find(({ guards }) => guards.some((guard) => guard.reads('entries.length'))),
      examples: {
        wrong: [
          'export function onAppendEntries(s, m, ctx) { if (m.entries.length === 0) return { success: true }; if (ctx.log.termAt(s, m.prevLogIndex) !== m.prevLogTerm) return { success: false }; }',
          'export function onAppendEntries(s, { entries, prevLogIndex, prevLogTerm }, ctx) { if (entries.length > 0 && ctx.log.termAt(s, prevLogIndex) !== prevLogTerm) return { success: false }; }',
        ],
        right: [
          'export function onAppendEntries(s, m, ctx) { if (ctx.log.termAt(s, m.prevLogIndex) !== m.prevLogTerm) return { success: false }; if (m.entries.length === 0) return { success: true }; }',
        ],
      },
    },
  ],
};
