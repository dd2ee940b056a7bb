import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NO-ENTRIES',
  title: 'the messages never carry the entries that the follower lacks',
  fix: "Put ctx.log.entriesFrom(state, next) into the message, where next is the follower's nextIndex. A heartbeat is empty only if the follower lacks nothing.",
  step: 4,
};
