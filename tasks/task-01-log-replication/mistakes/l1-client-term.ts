import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L1-CLIENT-TERM',
  title: "a new entry does not get the leader's currentTerm",
  symptom:
    "A new entry gets the client's term or the previous entry's term. Two different entries may then have the same index and term. A term that is too high also makes this log look the most up-to-date in elections.",
  why: "The client's message already looks like an entry, so the code stores it unchanged. Or the code trusts the client's term because it looks newer.",
  hints: [
    'Where does your code get the term of a new entry? Is that always the term that you lead?',
    'An entry has the term in which the leader received it. Index and term together must identify one entry across the whole cluster (Raft §5.3; Fig. 2, log[]).',
    "Build the entry from two fields: state.currentTerm and message.command. Don't copy or spread anything else from the message.",
  ],
  source: 'Raft §5.3, Fig. 2 (log[])',
  step: 3,
  affects: ['onClientCommand'],
};
