import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TERM-AFTER-WAIT',
  title: 'a candidate waits for its write, and then asks for votes in a term that has changed meanwhile',
  symptom:
    'A server asks for votes in a term in which it is no candidate, and has voted for another server. Every vote that it gets is lost to the real candidates.',
  why: 'The lines follow one another, so the term looks the same in all of them. But while a handler waits, others run, and one of them may adopt a later term.',
  fix: 'Build the request before you wait. After the wait, send it only if you are still a candidate in that term.',
  hints: [
    'You stand for election in term 2 and wait for the disk. Meanwhile S3 asks for your vote in term 3, and gets it. Then your write is done: which term do your requests carry?',
    'A candidate asks for votes in the term for which it has voted for itself (Raft §5.2). In each term a server votes for one candidate at most.',
    'In startElection, keep the new term in a constant before the first await. After it, return if currentTerm has changed or the role is no longer candidate.',
  ],
  source: 'Raft §5.2',
  affects: ['startElection'],
  signals: [
    {
      kind: 'rule',
      weight: 3,
      says: 'a server asked for votes of a term in which it had voted for another',
      seen: ({ broke, failed, passed }) =>
        broke('VOTE') &&
        passed('gives one vote a term') &&
        failed('keeps its vote through a crash and through a slow write'),
    },
  ],
};
