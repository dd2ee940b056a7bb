import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-VACUOUS',
  title: 'the search counts no state in which a value is chosen',
  symptom:
    'The search reports every protocol as safe. No value was chosen in the few states that it visited, so ' +
    'agreement could not be broken.',
  why:
    'A search that stops immediately also finds no counterexample. A filter may drop every event, the queue may ' +
    'empty too soon, or each step may start from the initial state.',
  hints: [
    'Your search finds nothing wrong in Paxos itself. In how many of its states is a value chosen? Which events have happened by then?',
    'Safety means that nothing bad happens, so a run in which nothing happens is safe too (Paxos Made Simple ' +
      '§2.1). A search must also show that it reached states with a chosen value.',
    'Try every event within the scope from each visited state, and queue each new state. Count a state in statesWithChoice if its history has a chosen value. To find where your search stops, print the events that it tries from the start state, and then from the following states.',
  ],
  source: 'Paxos Made Simple §2.1',
  step: 5,
  affects: ['explore'],
};
