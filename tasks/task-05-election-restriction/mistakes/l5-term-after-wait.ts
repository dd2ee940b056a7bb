import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TERM-AFTER-WAIT',
  title: 'a candidate awaits its disk write, and then requests votes although its term has changed',
  symptom:
    'A server requests votes in a term in which it is not a candidate and has voted for another server. Any votes that it gets are wasted, because the real candidates need them.',
  why: 'The term looks constant across consecutive lines. But other handlers run during an await, and one of them may adopt a higher term.',
  hints: [
    'You start an election in term 2 and await the disk write. Meanwhile you vote for S3 in term 3. When your write finishes, which term do your requests carry?',
    'A candidate asks for votes in the term for which it has voted for itself (Raft §5.2). In each term a server votes for one candidate at most.',
    'In startElection, save the new term in a constant before the first await. After the await, return if currentTerm has changed or the role is no longer candidate.',
  ],
  source: 'Raft §5.2',
  step: 3,
  affects: ['startElection'],
};
