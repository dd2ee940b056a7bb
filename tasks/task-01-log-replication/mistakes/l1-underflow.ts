import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-UNDERFLOW',
  title: 'rejections lower nextIndex too far, even below 1',
  symptom:
    'After many rejections, nextIndex is 0 or negative, so prevLogIndex is negative. The follower rejects every such message, and never catches up.',
  why: 'Every follower accepts prevLogIndex 0, so nextIndex seems to need no lower limit. But several messages may have the same prevLogIndex, and each rejection lowers nextIndex again.',
  hints: [
    'You send four heartbeats to an empty follower, and four rejections come back at once. What are nextIndex and prevLogIndex afterwards?',
    'The first entry has index 1, and all logs match at index 0. So nextIndex never needs to be lower than 1 (Raft Fig. 2, log[] and nextIndex[]; §5.3).',
    'Keep nextIndex at matchIndex + 1 or higher, which is at least 1. Ignore a rejection unless its request has prevLogIndex = nextIndex − 1.',
  ],
  source: 'Raft §5.3, Fig. 2 (nextIndex)',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
