import type { Mistake, WrongRow } from '#mistake';

const lateReplyTest = 'keeps its progress when a reply is late or duplicated';

/** Whether a failed test case left nextIndex at or below a nonzero matchIndex. */
function isNextIndexTooLow({ kind, details: { next, match } }: WrongRow): boolean {
  return kind === 'next-not-above-match' && Number(match) > 0 && Number(next) <= Number(match);
}

/** Whether a failed test case left matchIndex too low, because it decreased or never increased. */
function isMatchIndexTooLow({ kind, details: { actual, expected } }: WrongRow): boolean {
  return kind === 'match-index' && Number(actual) >= 0 && Number(actual) < Number(expected);
}

export const mistake: Mistake = {
  id: 'L1-STALE-REJECT',
  title: 'the leader treats a stale rejection as new and loses its progress',
  symptom:
    'An old rejection arrives after a successful reply. The leader lowers nextIndex to an entry that is already replicated, or even lowers matchIndex. It then resends entries that the follower has confirmed.',
  why: 'The rule "after a rejection, lower nextIndex and retry" does not mention rejections that are late or duplicated.',
  hints: [
    "A rejection arrives for a prevLogIndex that is not above matchIndex. The follower can't have lost that entry. So when did the follower send this rejection?",
    'Within one term, a follower never loses entries that it has confirmed. So matchIndex only rises while you lead, and nextIndex stays above it (Raft Fig. 2, volatile state on leaders; §5.3).',
    'Before you lower nextIndex, check the prevLogIndex of the rejected request. It must be above matchIndex and equal to nextIndex − 1. Otherwise ignore the rejection.',
  ],
  source: 'Raft §5.3, Fig. 2 (matchIndex)',
  step: 6,
  affects: ['onAppendEntriesReply'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a stale rejection lowered matchIndex, or lowered nextIndex to matchIndex or below',
      seen: ({ rows }) =>
        rows({ test: lateReplyTest, tag: 'late-refusal' }).some(
          (row) => isNextIndexTooLow(row) || isMatchIndexTooLow(row),
        ),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'nextIndex is not above matchIndex even when there is no rejection',
      seen: ({ rows }) => rows({ test: lateReplyTest, tag: 'late-confirmation' }).some(isNextIndexTooLow),
    },
    {
      kind: 'test',
      weight: -2,
      says: 'nextIndex falls below 1, which is a different mistake',
      seen: ({ rows }) =>
        rows({ test: lateReplyTest, tag: 'repeated-refusals', kind: 'next-not-above-match' }).some(
          ({ details: { next } }) => Number(next) < 1,
        ),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a rejection of an already confirmed index lowered nextIndex or matchIndex',
      seen: ({ answers }) =>
        answers.some(
          ({ reply, request, match, next }) =>
            !reply.success &&
            request.prevLogIndex <= match[0] &&
            match[0] > 0 &&
            (next[1] < next[0] || match[1] < match[0]),
        ),
    },
  ],
};
