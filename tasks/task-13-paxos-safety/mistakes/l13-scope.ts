import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-SCOPE',
  title: 'the search skips runs within the scope, or goes past scope.ballots',
  symptom:
    'The search reports a broken protocol as safe, because the bug needs a third ballot that it never tried. ' +
    'Or the search never ends, because there is always a higher ballot.',
  why:
    'Two ballots are enough to show most bugs, and a small limit on ballots, events or states makes the search ' +
    'fast.',
  hints: [
    'Which events and states does your search skip? Are those exactly the events above scope.ballots and the states that it has visited?',
    'P2c picks the highest of several reported ballots (Paxos Made Simple §2.2). With only two ballots, the ' +
      'promises never report more than one. A small scope finds many bugs, but proves nothing about larger ' +
      'scopes.',
    'Skip an event only if its n is above scope.ballots, and then go on with the next event. Stop when the queue is empty. It will become empty if you skip states that you have already visited.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c)',
  step: 5,
  affects: ['explore'],
};
