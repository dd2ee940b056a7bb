import type { Mistake, Write, WrongRow } from '#mistake';

const lateReplyTest = 'lets no late reply undo progress';

/** Whether a failed test case left nextIndex at or below a nonzero matchIndex. */
function isNextIndexTooLow({ kind, details: { next, match } }: WrongRow): boolean {
  return kind === 'next-not-above-match' && Number(match) > 0 && Number(next) <= Number(match);
}

/** Whether a failed test case left matchIndex too low, because it decreased or never increased. */
function isMatchIndexTooLow({ kind, details: { actual, expected } }: WrongRow): boolean {
  return kind === 'match-index' && Number(actual) >= 0 && Number(actual) < Number(expected);
}

/** Whether an assignment decrements nextIndex or resets it to the rejected position, without using matchIndex. */
function lowersNextIndex({ operator, value }: Write): boolean {
  if (operator === '--' || operator === '-=') return true;
  return (
    value !== undefined && value.reads('nextIndex[]', 'prevLogIndex') && !value.reads('entries.length', 'matchIndex[]')
  );
}

export const mistake: Mistake = {
  id: 'L1-STALE-REJECT',
  title: 'a refusal that arrives late is treated as a new one and undoes progress',
  symptom:
    'After a success, an old refusal arrives. It lowers nextIndex to an entry that is known to be replicated, or even lowers matchIndex. The leader sends the same entries again and again, and forgets what the follower has confirmed.',
  why: 'All refusals look alike, and "on failure decrement nextIndex and retry" says nothing about refusals that arrive late or twice.',
  fix: 'Act on a refusal only if it answers the current probe, and always keep nextIndex above matchIndex.',
  hints: [
    'A refusal arrives whose prevLogIndex is not above matchIndex. The follower can’t have lost that entry. So when did it send this refusal?',
    'A follower doesn’t lose in a term what it has confirmed in that term. So matchIndex only rises while you lead, and nextIndex stays above it (Raft Fig. 2, volatile state on leaders; §5.3).',
    'Before you lower nextIndex, look at the refused request’s prevLogIndex. Act on the refusal only if that index is above matchIndex and is the one that you probe now, nextIndex − 1. Otherwise ignore it.',
  ],
  source: 'Raft §5.3, Fig. 2 (matchIndex)',
  affects: ['onAppendEntriesReply'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a refusal that came after a success took nextIndex back to matchIndex, or matchIndex itself back',
      // If successful replies are already miscounted, these failures prove nothing about rejections.
      seen: ({ rows, passed }) => {
        const wrong = rows({ test: lateReplyTest, tag: 'late-refusal' });
        return (
          passed('counts what the answered request carried') &&
          wrong.some((row) => isNextIndexTooLow(row) || isMatchIndexTooLow(row))
        );
      },
    },
    {
      kind: 'test',
      weight: -4,
      says: 'nextIndex lags behind matchIndex without any refusal',
      seen: ({ rows }) => rows({ test: lateReplyTest, tag: 'late-confirmation' }).some(isNextIndexTooLow),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'refusals that are not late are not heeded either',
      seen: ({ rows }) =>
        rows({
          test: 'names the entry before the ones it sends',
          tag: 'first-entry-refused',
          kind: 'prev-index',
          details: { actual: 1 },
        }).length > 0,
    },
    {
      kind: 'test',
      weight: -2,
      says: 'nextIndex falls below 1, which has a rule of its own',
      seen: ({ rows }) =>
        rows({ test: lateReplyTest, tag: 'repeated-refusals', kind: 'next-not-above-match' }).some(
          ({ details: { next } }) => Number(next) < 1,
        ),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a refusal of an entry that was known to match lowered nextIndex or matchIndex',
      seen: ({ answers }) =>
        answers.some(
          ({ reply, request, match, next }) =>
            !reply.success &&
            request.prevLogIndex <= match[0] &&
            match[0] > 0 &&
            (next[1] < next[0] || match[1] < match[0]),
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'nextIndex is lowered without a look at matchIndex',
      find: (code) =>
        code
          .in('onAppendEntriesReply')
          .writes('nextIndex[]')
          .filter(lowersNextIndex)
          .find(({ guards }) => !guards.some((guard) => guard.reads('matchIndex[]'))),
      examples: {
        wrong: [
          'export function onAppendEntriesReply(s, { from, reply }) { if (reply.success) return; if (s.nextIndex[from] > 1) s.nextIndex[from]--; }',
          'export function onAppendEntriesReply(s, { from, request, reply }) { if (!reply.success) s.nextIndex[from] = request.prevLogIndex; }',
        ],
        right: [
          `export function onAppendEntriesReply(s, { from, request, reply }) {
            const known = s.matchIndex[from] ?? 0;
            if (reply.success) s.nextIndex[from] = Math.max(s.nextIndex[from], request.prevLogIndex + request.entries.length + 1);
            else if (request.prevLogIndex > known) s.nextIndex[from]--;
          }`,
          `export function onAppendEntriesReply(s, { from, request, reply }) {
            const { matchIndex: m, nextIndex: n } = s;
            if (reply.success || request.prevLogIndex <= m[from]) return;
            n[from] = request.prevLogIndex;
          }`,
        ],
      },
    },
  ],
};
