import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-WAITING',
  title: 'a committed request is not executed when its turn comes',
  symptom:
    'Sequence number 2 is committed first and waits. The replica then executes 1, but not 2. Request 2 waits until another message arrives, perhaps for ever.',
  why: 'The handler checks only the sequence number of the incoming commit, or executes at most one request. That works as long as requests commit in order.',
  hints: [
    'Sequence numbers 2 and 3 are committed, and now 1 commits too. How many requests can you execute?',
    'A replica executes a committed request once it has executed all lower sequence numbers (Castro & Liskov 1999, §4.2). Executing one request can unblock the next.',
    "Check state.lastExecuted + 1 in a loop, whichever message has arrived, until you reach a sequence number that isn't committed. Executing one request can unblock several later ones.",
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 4,
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
};
