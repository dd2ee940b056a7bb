import type { Mistake, WrongRow } from '#mistake';

const matchIndexTest = 'sets matchIndex from the request that succeeded';

/** Whether a failed test case left matchIndex higher than the acknowledged request justifies. */
function isTooHigh({ kind, details: { actual, expected } }: WrongRow): boolean {
  return kind === 'match-index' && Number(actual) > Number(expected);
}

export const mistake: Mistake = {
  id: 'L1-MATCH-AT-REPLY',
  title: 'matchIndex is not computed from the request that the reply answers',
  symptom:
    "matchIndex is higher than the follower's last index. An entry appended while the reply was in flight counts as replicated, so the leader may commit it with too few copies.",
  why: "Without network delay, the leader's last index and nextIndex give the same result as the request. They differ only when the log grows before the reply arrives, or a reply is duplicated.",
  hints: [
    "The leader's log and nextIndex can change between sending a request and getting its reply. What does your handler receive that still shows which entries were sent?",
    "A successful reply confirms only its own request: the log up to prevLogIndex, plus the request's entries. matchIndex must cover only entries that are known to be replicated (Raft Fig. 2, volatile state on leaders; §5.3).",
    "Compute the new matchIndex from request.prevLogIndex + request.entries.length. Don't use the log's last index or nextIndex.",
  ],
  source: 'Raft §5.3, Fig. 2 (matchIndex)',
  step: 5,
  affects: ['onAppendEntriesReply', 'makeAppendEntries', 'onClientCommand'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'matchIndex is too high when the log grows before the reply arrives, or when a reply is duplicated',
      seen: ({ rows }) => rows({ test: matchIndexTest, tag: 'delayed-or-repeated-reply' }).some(isTooHigh),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'matchIndex is too high even when the reply arrives immediately',
      seen: ({ rows }) => rows({ tag: 'prompt-reply' }).some(isTooHigh),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a successful reply raised matchIndex above request.prevLogIndex + request.entries.length',
      seen: ({ answers }) =>
        answers.some(
          ({ request, match: [before, after] }) =>
            after > before && after > request.prevLogIndex + request.entries.length,
        ),
    },
  ],
};
