import type { Mistake, Write, WrongRow } from '#mistake';

const isBelowOne = ({ kind, details: { next } }: WrongRow): boolean =>
  kind === 'next-not-above-match' && Number(next) < 1;

/** Whether an assignment decrements nextIndex, also as a fallback such as `conflictIndex ?? nextIndex - 1`. */
function decrementsNextIndex({ operator, value }: Write): boolean {
  const assigned = value?.operation?.operator === '??' ? value.operation.right : value;
  return (
    operator === '--' || operator === '-=' || (assigned?.operation?.operator === '-' && assigned.reads('nextIndex[]'))
  );
}

export const mistake: Mistake = {
  id: 'L1-UNDERFLOW',
  title: 'nextIndex is lowered below 1, where there is no entry',
  symptom:
    'After many refusals nextIndex is 0 or negative, so prevLogIndex is below 0, where no entry has a term. The follower refuses every such message, and replication to it never starts again.',
  why: 'Stepping back once for each refusal seems to stop by itself, because every follower accepts prevLogIndex 0. But several messages may carry the same prevLogIndex, and each of them is refused.',
  fix: 'Never let nextIndex fall below 1, and step back only once when the same prevLogIndex is refused several times.',
  hints: [
    'Four heartbeats go out to an empty follower, and four refusals come back at once. Where does nextIndex end, and what is prevLogIndex then?',
    'The first entry has index 1. Index 0, with term 0, comes before it, and all logs agree there. So nextIndex is at least 1 (Raft Fig. 2, log[] and nextIndex[]; §5.3).',
    'Keep the new nextIndex at matchIndex + 1 or above, and so at 1 or above. Ignore a refusal whose prevLogIndex is not the one that you probe now.',
  ],
  source: 'Raft §5.3, Fig. 2 (nextIndex)',
  affects: ['onAppendEntriesReply'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'after refusals nextIndex is below 1',
      seen: ({ rows }) => rows({ test: 'lets no late reply undo progress', tag: 'repeated-refusals' }).some(isBelowOne),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'nextIndex is too low from the start',
      seen: ({ rows }) =>
        rows({ test: 'starts each leadership knowing nothing about its followers' }).some(
          ({ kind, details: { actual } }) => kind === 'next-index' || (kind === 'prev-index' && Number(actual) < 0),
        ),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a refusal took nextIndex below 1',
      seen: ({ answers }) => answers.some(({ reply, next }) => !reply.success && next[0] >= 1 && next[1] < 1),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'nextIndex counts down with no floor, or with 0 as its floor',
      find: (code) => {
        const writes = code.in('onAppendEntriesReply').writes('nextIndex[]');
        const unguarded = writes
          .filter(decrementsNextIndex)
          .find(({ guards }) => !guards.some((guard) => guard.reads('nextIndex[]', 'matchIndex[]', 'prevLogIndex')));
        return (
          unguarded ??
          writes
            .flatMap(({ value }) => value?.calls('Math.max') ?? [])
            .find(({ args }) => args.some((arg) => arg.is(0)))
        );
      },
      examples: {
        wrong: [
          'export function onAppendEntriesReply(s, { from, reply }) { if (!reply.success) s.nextIndex[from]--; }',
          'export function onAppendEntriesReply(s, { from, reply }) { const n = s.nextIndex[from]; if (!reply.success) s.nextIndex[from] = n - 1; }',
          'export function onAppendEntriesReply(s, { from, reply }) { if (!reply.success) s.nextIndex[from] = Math.max(0, s.nextIndex[from] - 1); }',
          'export function onAppendEntriesReply(s, { from, reply }) { if (!reply.success) s.nextIndex[from] = reply.conflictIndex ?? s.nextIndex[from] - 1; }',
        ],
        right: [
          'export function onAppendEntriesReply(s, { from, reply }) { if (!reply.success) s.nextIndex[from] = Math.max(1, s.nextIndex[from] - 1); }',
          'export function onAppendEntriesReply(s, { from, reply }) { if (!reply.success && s.nextIndex[from] > 1) s.nextIndex[from] -= 1; }',
          'export function onAppendEntriesReply(s, { from, request }) { if (request.prevLogIndex > (s.matchIndex[from] ?? 0)) s.nextIndex[from]--; }',
        ],
      },
    },
  ],
};
