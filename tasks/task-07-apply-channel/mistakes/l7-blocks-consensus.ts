import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-BLOCKS-CONSENSUS',
  title: 'consensus waits for the machine: a reply, a heartbeat or a write is held up while entries are applied',
  symptom:
    'While the machine is busy, followers don’t confirm entries that are on their disks, or the leader sends no heartbeats. Nothing is committed, or another server starts an election. One slow command stops the whole cluster, instead of delaying a few clients.',
  why: 'Handing an entry over and awaiting the result is normal anywhere else. But here it happens in a message handler, so whatever comes after it waits too, above all the reply to the leader. It is the same mistake as a lock held during an RPC.',
  fix: 'Start the consumer if none is running, and return. The slow work happens in the consumer, which nobody awaits.',
  hints: [
    'A follower has written an entry to its disk, and its machine is busy for a minute. When does the leader hear that the entry is there, and who is waiting for what?',
    'A follower answers AppendEntries when the entries are on its disk (Raft Fig. 2, AppendEntries RPC), and the leader sends heartbeats all the time (Raft §5.2). Entries are applied after they are committed (Raft §5.3), so nothing that leads to commitment may wait for the machine.',
    'Look at what onCommitAdvanced returns. If it is async, or returns the consumer’s promise, the reply to the leader waits until that is done. Start the consumer with `void` and return nothing; don’t wait for room in a queue either. In the consumer, don’t call ctx.persist(): nothing persistent has changed, and every later effect would wait for that write. And leave Raft’s own timers alone.',
  ],
  source: 'Raft §2, §5.2, §5.3',
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a follower took long to answer its leader, though it was not writing to its disk',
      seen: ({ channel }) => channel.lateReplies.some(({ ms }) => ms >= 20),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'while it applied entries, a server wrote to its disk again and again, though nothing persistent had changed',
      seen: ({ broke, channel }) => broke('OFF-PATH') && channel.idleWrites.length >= 5,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'the leader sent nothing for longer than two heartbeats, though it was not writing to its disk',
      seen: ({ broke, channel }) => broke('OFF-PATH') && channel.silences.some(({ ms }) => ms >= 110),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'with a slow machine, commitment took longer or a leader was replaced',
      seen: ({ broke }) => broke('OFF-PATH'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'this holds up what other servers wait for',
      find: (code) => {
        const channel = code.in('onCommitAdvanced');
        const timer = channel
          .calls('cancelTimer', 'setTimer')
          .find(({ line }) => line > 0 && code.calls('cancelTimer').some((call) => call.line === line));
        return channel.calls('persist')[0] ?? timer;
      },
      examples: {
        wrong: [
          'export function onCommitAdvanced(s, ctx) { for (;;) { void ctx.persist(); ctx.apply(1, {}, null); } }',
          'export function onCommitAdvanced(s, ctx) { ctx.cancelTimer("heartbeat"); void drain(s, ctx); }\nasync function drain(s, ctx) { await ctx.execute(s.machine, {}); }',
        ],
        right: [
          'export function onCommitAdvanced(s, ctx) { if (s.own.busy) return; s.own.busy = true; void drain(s, ctx); }\nasync function drain(s, ctx) { await ctx.execute(s.machine, {}); s.own.busy = false; }',
          'export function onCommitAdvanced(s, ctx) { ctx.setTimer("apply", 5); }',
        ],
      },
    },
  ],
};
