import type { Evidence, Mistake } from '#mistake';

const oneNoOpTest = 'adds it once a term, however many votes come';

/**
 * Whether the call blamed for the failure (`cause`) appended a second entry of the same term when it should have left
 * the log unchanged.
 */
function appendsExtraEntry(cause: Evidence['cause']): boolean {
  const { field, shouldChange, value } = cause?.deviations?.[0] ?? {};
  if (field !== 'log' || shouldChange !== false || !Array.isArray(value)) return false;
  const [previous, last] = (value as readonly ({ readonly term?: number } | null)[]).slice(-2);
  return last !== undefined && last?.term === previous?.term;
}

export const mistake: Mistake = {
  id: 'L8-REPEATED',
  title: 'each vote that comes after the victory adds another no-op',
  symptom:
    'The new leader’s log has one more no-op for every vote that came after it had won, and more still if messages were duplicated.',
  why: 'A majority of votes makes a leader, and the remaining votes arrive all the same. To code that doesn’t check, each of them looks like the moment of winning.',
  fix: 'Append the no-op only if this term has none yet.',
  hints: [
    'Five servers, and the third vote wins. What does your code do when the fourth and the fifth arrive?',
    'A leader commits a no-op at the start of its term (Raft §8): one, because a term starts once. Votes may come late, and twice (§5.5).',
    'Before you append, check whether this leader has already made an entry of the current term: look in the log, or note the term in state.own. It isn’t enough to check whether the last entry is a no-op, or whether a no-op is committed.',
  ],
  source: 'Raft §5.2, §8',
  affects: ['onElected'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'more than one entry was added in a term',
      seen: ({ rows }) => rows({ test: oneNoOpTest, kind: 'several-entries' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a later vote added another entry',
      seen: ({ cause, broke }) => broke('NO-OP') && appendsExtraEntry(cause),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the added entry has the wrong term, so a check can’t find it',
      seen: ({ rows }) =>
        rows({ test: 'adds one entry of its own term, and writes it', kind: 'entry-term' }).length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the entry is added without any check',
      find: (code) =>
        code
          .in('onElected')
          .calls('append', 'log.push')
          .find(({ guards }) => !guards.some((one) => one.reads('termAt', 'log', 'log[].term', 'own', 'entriesFrom'))),
      examples: {
        wrong: [
          'export function onElected(s, ctx) { ctx.log.append(s, { term: s.currentTerm, command: { op: "noop" } }); }',
          'export function onElected(s, ctx) { if (s.role !== "leader") return; ctx.log.append(s, { term: s.currentTerm, command: { op: "noop" } }); }',
        ],
        right: [
          'export function onElected(s, ctx) { if (ctx.log.termAt(s, ctx.log.lastIndex(s)) === s.currentTerm) return; ctx.log.append(s, { term: s.currentTerm, command: { op: "noop" } }); }',
          'export function onElected(s, ctx) { if (s.own.noopTerm === s.currentTerm) return; s.own.noopTerm = s.currentTerm; ctx.log.append(s, { term: s.currentTerm, command: { op: "noop" } }); }',
        ],
      },
    },
  ],
};
