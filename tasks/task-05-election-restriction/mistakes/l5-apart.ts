import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L5-APART',
  title: 'a log with a higher last term is rejected for being shorter',
  symptom:
    'With && between the two comparisons, a log with a higher last term is rejected for being shorter, so perhaps no server can win.',
  why: '“At least as up-to-date” sounds like two conditions. But the length counts only if the last terms are equal.',
  hints: [
    'One log has the terms [1 1 1], and the other has [1 2]. Which server may vote for the other? What does your comparison return in each direction?',
    'The log with the higher last term is more up-to-date. Length only breaks a tie between equal last terms (Raft §5.4.1). So for any two servers, at least one may vote for the other.',
    'First check whether lastLogTerm differs; if so, the higher one wins and nothing else counts. Compare lastLogIndex only for equal terms.',
  ],
  source: 'Raft §5.4.1',
  step: 5,
  affects: ['isUpToDate'],
};
