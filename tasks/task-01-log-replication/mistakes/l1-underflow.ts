import type { Mistake, WrongRow } from '#mistake';

const isBelowOne = ({ kind, details: { next } }: WrongRow): boolean =>
  kind === 'next-not-above-match' && Number(next) < 1;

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
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'nextIndex is below 1 after repeated rejections',
      seen: ({ rows }) =>
        rows({ test: 'keeps its progress when a reply is late or duplicated', tag: 'repeated-refusals' }).some(
          isBelowOne,
        ),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a rejection lowered nextIndex below 1',
      seen: ({ answers }) => answers.some(({ reply, next }) => !reply.success && next[0] >= 1 && next[1] < 1),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'a late rejection lowered nextIndex to matchIndex or below',
      seen: ({ rows }) => rows({ tag: 'late-refusal', kind: 'next-not-above-match' }).length > 0,
    },
  ],
};
