import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L8-REPEATED',
  title: 'each late vote appends another no-op',
  symptom:
    'The new leader appends an extra no-op for every vote that arrives after it has won, including duplicate votes.',
  why: 'The remaining votes still arrive after a majority has elected the leader. Each one calls onElected again, and looks like a new win unless the code checks.',
  hints: [
    'Five servers, and the third vote wins. What does your code do when the fourth and the fifth arrive?',
    'A leader needs only one no-op per term (Raft §8). Votes may arrive late or twice (§5.5).',
    'Before you append, return if the term of the last entry equals state.currentTerm: only this leader creates such entries. Read that term with ctx.log.termAt, because state.log counts from 0. Or record the term in state.own.',
  ],
  source: 'Raft §5.2, §8',
  step: 2,
  affects: ['onElected'],
};
