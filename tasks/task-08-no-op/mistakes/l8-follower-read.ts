import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-FOLLOWER-READ',
  title: 'a server that isn’t the leader would serve reads',
  symptom:
    'A follower has heard that an entry of this term is committed, and answers reads. The leader has committed more since, so those reads miss it.',
  why: 'Comparing the terms is the hard half of the rule, and looks like all of it. But a follower passes that check too, as soon as its leader has told it of a commit.',
  fix: 'Check the role too.',
  hints: [
    'A follower of term 3 knows that entry 3, of term 3, is committed. How many entries may its leader have committed since?',
    'The leader keeps the read index: its commitIndex, once an entry of its own term is committed (Raft §8, thesis §6.4). A follower’s commitIndex lags behind.',
    'In canServeRead, return false unless role is leader. Only then look at the entry at commitIndex.',
  ],
  source: 'Raft §8, thesis §6.4',
  affects: ['canServeRead'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a follower or a candidate would serve reads',
      seen: ({ rows }) =>
        rows({ test: 'serves no read before it has committed an entry of its own term', tag: 'not-leader' }).some(
          ({ value }) => value === true,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'canServeRead does not look at the role',
      find: (code) => {
        const rule = code.in('canServeRead');
        return rule.reads('role', 'leaderId') ? undefined : rule;
      },
      examples: {
        wrong: ['export function canServeRead(s, ctx) { return ctx.log.termAt(s, s.commitIndex) === s.currentTerm; }'],
        right: [
          'export function canServeRead(s, ctx) { return s.role === "leader" && ctx.log.termAt(s, s.commitIndex) === s.currentTerm; }',
          'export function canServeRead(s, ctx) { if (s.leaderId !== ctx.id) return false; return ctx.log.termAt(s, s.commitIndex) === s.currentTerm; }',
        ],
      },
    },
  ],
};
