import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-OMIT-ACCEPTED',
  title: 'the accepted value or its ballot does not reach phase 2',
  symptom:
    'A value is chosen. A later proposer gets promises from acceptors that hold this value, but never sees it. ' +
    'So it gets a different value chosen.',
  why:
    'A promise looks like a simple yes or no, so the accepted value is easy to omit. Or the value is sent ' +
    "without its ballot, or with the prepare's ballot. Then the proposer can't tell which value has the highest " +
    'ballot.',
  hints: [
    'A majority has accepted "a", and a new proposer sends a prepare. Which fields of the promises tell it not ' +
      'to propose "b"?',
    "If the acceptor has accepted anything, its promise reports the highest accepted ballot and that ballot's " +
      'value (Paxos Made Simple §2.2, phase 1 (b)).',
    'Reply with state.acceptedN and state.acceptedV, and change neither; both are null if nothing was accepted. Keep both fields wherever a promise is stored or passed on.',
  ],
  fixes: {
    onPrepare:
      'Put state.acceptedN and state.acceptedV into every promise exactly as they are, and change neither field. Both are null if nothing was accepted. Don\'t use || on the value, because 0, "" and false are values too.',
    onPromise:
      'Store each promise with the reply\'s acceptedN and acceptedV, unchanged, and return both to phase 2. Don\'t test the value for truthiness, because 0, "" and false are values too.',
  },
  source: 'Paxos Made Simple §2.2 (phase 1 (b))',
  step: 3,
  affects: ['onPrepare', 'onPromise'],
};
