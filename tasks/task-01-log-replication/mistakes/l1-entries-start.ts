import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-ENTRIES-START',
  title: "the message's entries do not start right after prevLogIndex",
  fix: "Send ctx.log.entriesFrom(state, next), where next is the follower's nextIndex. Log indices start at 1, so the same entries are state.log.slice(next - 1).",
  step: 2,
};
