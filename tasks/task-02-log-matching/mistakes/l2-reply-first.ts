import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-REPLY-FIRST',
  title: 'the follower replies before it has persisted its changes',
  symptom:
    'A follower confirms entries or a term, and then crashes. After the restart, those changes are gone. The leader has already counted the entries, so a committed entry may be lost.',
  why: 'Once the log is updated in memory, replying looks like the natural next step. Or the write is missing on one path, such as a rejection with a higher term, a replaced entry or a heartbeat.',
  hints: [
    'The follower crashes right after it has sent its reply. What is on its disk then, and what does the leader believe?',
    'A server must write its persistent state to disk before it replies to an RPC (Raft Fig. 2, persistent state on all servers). That state includes currentTerm.',
    'Follow each path from the start of the function to a reply, rejections included. If a persistent field changes on that path, call ctx.persist() after the last change and before the reply.',
  ],
  source: 'Raft Fig. 2 (persistent state)',
  step: 5,
  affects: ['onAppendEntries'],
};
