import type { Mistake, WrongRow } from '#mistake';

/**
 * Whether a leader wrongly allows a read in a failed test case. Serving reads at a non-leader is a different mistake.
 */
const servesReadEarly = ({ tags, value, should }: WrongRow): boolean =>
  value === true && should === false && !tags.includes('not-leader');

export const mistake: Mistake = {
  id: 'L8-READ-EARLY',
  title: 'a leader serves reads before it has committed an entry of its own term',
  symptom:
    'A client writes and hears ok. Then the leader crashes, and the next one answers a read at once, with the value from before the write.',
  why: 'The new leader has every committed entry in its log, so it seems to know everything. But it doesn’t know which of them are committed: its commitIndex is still that of a follower.',
  fix: 'Serve reads only when the entry at commitIndex is of the current term.',
  hints: [
    'The last leader committed entry 3 and crashed before it told you. You hold entry 3, and your commitIndex is 2. What does a read see if it stops there?',
    'A leader has all committed entries (Leader Completeness), but at the start of its term it may not know which those are. To find out, it has to commit an entry of its own term (Raft §8, thesis §6.4).',
    'In canServeRead, require the leader’s role, and compare currentTerm with the term of the entry at commitIndex. It isn’t enough that the log has an entry of this term: that entry has to be committed.',
  ],
  source: 'Raft §8, thesis §6.4',
  affects: ['canServeRead', 'onElected'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a leader would serve reads with nothing of its own term committed',
      seen: ({ rows }) =>
        rows({ test: 'serves no read before it has committed an entry of its own term' }).some(servesReadEarly),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'winning alone already raises commitIndex',
      seen: ({ rows }) =>
        rows({ test: 'commits nothing by winning' }).some(
          ({ kind, field }) => kind === 'state' && field === 'commitIndex',
        ),
    },
    {
      kind: 'rule',
      weight: 2,
      says: 'a client was given a read index that misses a committed entry',
      seen: ({ broke }) => broke('READ-INDEX'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'canServeRead does not look at commitIndex and a term together',
      find: (code) => {
        const readCheck = code.in('canServeRead');
        // Storing the index of this term's no-op in `state.own` is as good as comparing terms.
        return readCheck.reads('commitIndex', 'lastApplied') && readCheck.reads('currentTerm', 'own')
          ? undefined
          : readCheck;
      },
      examples: {
        wrong: [
          'export function canServeRead(s) { return s.role === "leader"; }',
          'export function canServeRead(s) { return s.role === "leader" && s.commitIndex > 0; }',
          'export function canServeRead({ role, currentTerm }, ctx) { return role === "leader" && ctx.log.termAt(s, ctx.log.lastIndex(s)) === currentTerm; }',
        ],
        right: [
          'export function canServeRead(s) { return s.role === "leader" && s.commitIndex >= s.own.noopIndex; }',
          'export function canServeRead(s, ctx) { return s.role === "leader" && ctx.log.termAt(s, s.commitIndex) === s.currentTerm; }',
          'export function canServeRead({ role, log, commitIndex: n, currentTerm }) { return role === "leader" && log.slice(0, n).some((e) => e.term === currentTerm); }',
        ],
      },
    },
  ],
};
