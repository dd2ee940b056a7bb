import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-BLOCKS-CONSENSUS',
  title: 'a slow state machine delays replies, heartbeats or disk writes',
  symptom:
    "While the state machine is busy, followers don't confirm new entries, or the leader sends no heartbeats. Commits stop, or another server starts an election. One slow command blocks the whole cluster instead of a few clients.",
  why: 'Awaiting a result is normal in most code. But onCommitAdvanced runs inside a message handler, so the reply to the leader waits too. The effect is the same as holding a lock during an RPC.',
  hints: [
    'Your server applies entries for a whole minute. Which line of your code could delay its replies or heartbeats during that time?',
    'A follower replies to AppendEntries once the entries are on disk (Raft Fig. 2), and the leader sends regular heartbeats (§5.2). Applying comes after committing (§5.3), so no step of a commit should wait for the state machine.',
    "Apply entries without delaying anything else that the server does. Raft waits for a promise that onCommitAdvanced returns, so start the loop with `void`, return nothing, and don't wait for space in a queue. Don't call ctx.persist() in the loop, because later messages would wait for that write. Don't change Raft's own timers.",
  ],
  source: 'Raft §2, §5.2, §5.3',
  step: 1,
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a follower replied late to its leader, although it was not writing to disk',
      seen: ({ channel }) => channel.lateReplies.some(({ ms }) => ms >= 20),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server kept writing to disk while it applied entries, although no persistent state had changed',
      seen: ({ broke, channel }) => broke('OFF-PATH') && channel.idleWrites.length >= 5,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'the leader sent nothing for more than two heartbeat intervals, although it was not writing to disk',
      seen: ({ broke, channel }) => broke('OFF-PATH') && channel.silences.some(({ ms }) => ms >= 110),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a slow state machine delayed commits or caused an election',
      seen: ({ broke }) => broke('OFF-PATH'),
    },
  ],
};
