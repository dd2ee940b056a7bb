import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-FOLLOWER-REPLY',
  title: 'every server that applies an entry sends a reply, although the client asked only one server',
  symptom:
    "A follower applies an entry while it handles AppendEntries, and sends the client's result to the leader as its reply. The leader can't use that reply, so matchIndex does not advance. If the code guesses a request id, the wrong client gets the reply.",
  why: 'applyCommitted has the result, and a client is waiting for it, so replying there looks natural. But every server applies the entry, and the client asked only one of them.',
  hints: [
    'Five servers apply the same entry. How many replies should the client get? What is ctx.request on the four followers?',
    'The leader applies the entry and returns the result to the client (Raft §5.3, §8). The other servers apply it only to keep their state machines the same.',
    'Remove every ctx.reply from applyCommitted. It only reports index, entry and result with ctx.apply.',
  ],
  source: 'Raft §5.3, §8',
  step: 2,
  affects: ['applyCommitted'],
};
