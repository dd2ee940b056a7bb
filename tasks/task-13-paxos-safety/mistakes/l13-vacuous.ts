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
    'The search calls every protocol safe. In the few states that it saw, nothing was chosen, so nothing could be chosen twice.',
  why: 'A search that has hardly begun also says “no counterexample”: a filter lets no event through, the queue is empty too soon, or each step starts from the first state again.',
  fix: 'Count the states in which a value has been chosen, and don’t trust a result if that is 0. Then find out which event never happens.',
  hints: [
    'Your search finds nothing wrong in Paxos itself. In how many of its states is a value chosen? Which events have happened by then?',
    'Safety says that nothing bad happens, so it also holds where nothing happens at all (Paxos Made Simple §2.1 lists what must *not* happen). A search has to show that it got somewhere.',
    'Print which events are taken from the start state, then from the states after it. Each new state has to be visited later, and all its events tried from that state itself.',
  ],
  source: 'Paxos Made Simple §2.1',
  affects: ['explore'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the search never reaches a chosen value, in protocols that do choose one',
      seen: reachesNoChosenValue,
    },
  ],
};
