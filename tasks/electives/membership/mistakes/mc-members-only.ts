import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-MEMBERS-ONLY',
  title: 'vote requests are filtered by membership',
  symptom:
    "Servers that missed a member's addition don't vote for it, or the new member doesn't vote. The cluster may stay without a leader.",
  why: 'Ignoring non-members looks like the simplest defence against removed servers.',
  hints: [
    'S4 was just added, but you missed that entry. The leader fails, and S4 asks for your vote. What do you do?',
    'Servers process requests without consulting their own configuration (Raft thesis §4.1).',
    "In admitsVote, decide only by whether this server leads or has recently heard from a leader. Don't check whether the candidate or this server is a member.",
  ],
  source: 'Raft thesis §4.1',
  step: 2,
  affects: ['admitsVote'],
};
