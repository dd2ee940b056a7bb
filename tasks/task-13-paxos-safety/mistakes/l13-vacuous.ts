import type { Evidence, Mistake } from '#mistake';

/**
 * Whether, in at least three test cases, the learner's search reaches no chosen value although the protocol can choose
 * one.
 */
const reachesNoChosenValue = ({ rows }: Evidence): boolean => rows({ kind: 'no-choice-reached' }).length >= 3;

export const mistake: Mistake = {
  id: 'L13-VACUOUS',
  title: 'the search never reaches a state in which a value is chosen',
  symptom:
    'The search reports every protocol as safe. No value was chosen in the few states that it visited, so ' +
    'agreement could not be broken.',
  why:
    'A search that stops immediately also finds no counterexample. A filter may drop every event, the queue may ' +
    'empty too soon, or each step may start from the initial state.',
  fix: "Count the states in which a value has been chosen, and don't trust a result if that is 0. Then find out which event never happens.",
  hints: [
    'Your search finds nothing wrong in Paxos itself. In how many of its states is a value chosen? Which events have happened by then?',
    'Safety means that nothing bad happens, so a run in which nothing happens is safe too (Paxos Made Simple ' +
      '§2.1). A search must also show that it reached states with a chosen value.',
    'Try every event within the scope from each visited state, and queue each new state. Count a state in statesWithChoice if its history has a chosen value. To find where your search stops, print the events that it tries from the start state, and then from the following states.',
  ],
  source: 'Paxos Made Simple §2.1',
  step: 5,
  affects: ['explore'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the search reaches no chosen value, although the protocol can choose one',
      seen: reachesNoChosenValue,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the search misses a violation, and reaches no chosen value',
      seen: ({ rows }) => rows({ kind: 'missed-violation', details: { reachedChoice: false } }).length > 0,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the search reports no state with a chosen value',
      seen: ({ rows }) => rows({ kind: 'no-choice-reached' }).length > 0,
    },
  ],
};
