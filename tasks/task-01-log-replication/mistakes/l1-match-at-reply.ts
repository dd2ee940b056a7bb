import type { Mistake, WrongRow } from '#mistake';

const matchIndexTest = 'counts what the answered request carried';

/** Whether a failed test case left matchIndex higher than the acknowledged request justifies. */
function isTooHigh({ kind, details: { actual, expected } }: WrongRow): boolean {
  return kind === 'match-index' && Number(actual) > Number(expected);
}

export const mistake: Mistake = {
  id: 'L1-MATCH-AT-REPLY',
  title: 'matchIndex is taken from the leader’s log when the reply arrives, not from the request that it answers',
  symptom:
    'matchIndex is higher than what the follower holds. An entry that was appended while the reply was on its way counts as replicated, and may be committed with too few copies.',
  why: 'When the success arrives, the end of the log or nextIndex seems to give the same number as the request. In a test without delay it does.',
  fix: 'Work it out from the request that came back with the reply: its prevLogIndex plus the number of its entries.',
  hints: [
    'The request left when the log ended at entry 5, and its success arrives when the log ends at 7. Which entries has the follower seen?',
    'A success confirms what that one request carried: everything up to its prevLogIndex, and its entries. matchIndex is the highest index known to be replicated (Raft Fig. 2, volatile state on leaders; §5.3).',
    'Add the request’s prevLogIndex and the length of the request’s entries; raise matchIndex to that sum if it is higher. Use neither the end of the log nor nextIndex.',
  ],
  source: 'Raft §5.3, Fig. 2 (matchIndex)',
  affects: ['onAppendEntriesReply', 'makeAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'matchIndex is too high when the log grew before the reply came, or when the same success came twice',
      seen: ({ rows }) => rows({ test: matchIndexTest, tag: 'delayed-or-repeated-reply' }).some(isTooHigh),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'matchIndex is too high even where nothing happened between request and answer',
      seen: ({ rows }) => rows({ test: matchIndexTest, tag: 'prompt-reply' }).some(isTooHigh),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a success raised matchIndex above the prevLogIndex and the entries of its request',
      seen: ({ answers }) =>
        answers.some(
          ({ request, match: [before, after] }) =>
            after > before && after > request.prevLogIndex + request.entries.length,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the new matchIndex is made from the log’s end or from nextIndex',
      find: (code) =>
        code
          .in('onAppendEntriesReply')
          .writes('matchIndex', 'matchIndex[]')
          .find(({ value }) => value?.reads('log.length', 'lastIndex', 'entriesFrom', 'nextIndex[]')),
      examples: {
        wrong: [
          'export function onAppendEntriesReply(s, { from, reply }, ctx) { if (reply.success) s.matchIndex[from] = ctx.log.lastIndex(s); }',
          'export function onAppendEntriesReply({ log, matchIndex: m }, { from, reply }) { const end = log.length; if (reply.success) m[from] = end; }',
          'export function onAppendEntriesReply(s, a, ctx) { s.matchIndex[a.from] = s.nextIndex[a.from] - 1 + a.request.entries.length; }',
        ],
        right: [
          `export function onAppendEntriesReply(s, { from, request }, ctx) {
            const lastIndex = request.prevLogIndex + request.entries.length;
            s.matchIndex[from] = Math.max(s.matchIndex[from], lastIndex);
            s.nextIndex[from] = Math.min(s.matchIndex[from] + 1, s.log.length + 1);
          }`,
        ],
      },
    },
  ],
};
