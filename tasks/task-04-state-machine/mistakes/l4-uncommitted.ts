import type { Evidence, Mistake, WrongRow } from '#mistake';

const applyCommittedTest = 'applies what is committed, in order, and nothing else';

/** Whether a failed test case advanced lastApplied beyond commitIndex. */
function isLastAppliedTooHigh({ kind, field, value, should }: WrongRow): boolean {
  return kind === 'state' && field === 'lastApplied' && Number(value) > Number(should);
}

/** Whether a failed test case reported an entry beyond commitIndex as applied. */
function reportsUncommittedEntry({ kind, details: { actual = [], expected = [] } }: WrongRow): boolean {
  const highest = (indices: unknown): number => Math.max(0, ...(indices as readonly number[]));
  return kind === 'applied-indices' && highest(actual) > highest(expected);
}

const appliesUncommitted = ({ rows }: Evidence): boolean =>
  rows({ test: applyCommittedTest }).some((row) => isLastAppliedTooHigh(row) || reportsUncommittedEntry(row));

export const mistake: Mistake = {
  id: 'L4-UNCOMMITTED',
  title: 'entries are applied that are not committed yet',
  symptom:
    'A server applies an entry as soon as it is in its log. Then another leader replaces that entry, and the machine keeps the effect of a command that is no longer in any log.',
  why: 'The last log index and commitIndex are equal nearly all the time, and an entry in the log looks as good as committed.',
  fix: 'Apply entries up to commitIndex, and none after it.',
  hints: [
    'Your log ends at entry 7, and commitIndex is 5. What may still happen to entries 6 and 7, and can the machine undo them?',
    'While commitIndex is above lastApplied, the entry after lastApplied is applied (Raft Fig. 2, rules for all servers; §5.3). The log’s length is not part of the rule.',
    'Let commitIndex alone end the loop, on a leader as on a follower. When lastApplied equals commitIndex, nothing is left to apply.',
  ],
  source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  affects: ['applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'it applied more than was committed',
      seen: appliesUncommitted,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server applied an entry beyond its commitIndex',
      seen: ({ applies }) => applies.some(({ isCommitted }) => !isCommitted),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the loop goes to the end of the log, or never looks at commitIndex',
      find: (code) => {
        const applyLoop = code.in('applyCommitted');
        const logEndComparison = applyLoop.compares(['lastApplied'], ['log.length', 'log.lastIndex', 'lastIndex'])[0];
        return (
          logEndComparison ??
          (applyLoop.calls('apply').length > 0 && !applyLoop.reads('commitIndex') ? applyLoop : undefined)
        );
      },
      examples: {
        wrong: [
          'export function applyCommitted(s, ctx) { while (s.lastApplied < s.log.length) { s.lastApplied++; ctx.apply(s.lastApplied, s.log[s.lastApplied - 1], null); } }',
          'export function applyCommitted(s, ctx) { for (const entry of ctx.log.entriesFrom(s, s.lastApplied + 1)) ctx.apply(++s.lastApplied, entry, null); }',
        ],
        right: [
          'export function applyCommitted(s, ctx) { const { commitIndex } = s; for (let i = s.lastApplied + 1; i <= commitIndex; i++) { ctx.apply(i, s.log[i - 1], null); s.lastApplied = i; } }',
          'export function applyCommitted(s, ctx) { while (s.commitIndex > s.lastApplied) { if (s.lastApplied === 99) return; ctx.apply(++s.lastApplied, {}, null); } }',
        ],
      },
    },
  ],
};
