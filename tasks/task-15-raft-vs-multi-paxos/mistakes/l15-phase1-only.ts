import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L15-PHASE1-ONLY',
  step: 4,
  title: 'the cost of a leader change covers only the election',
  symptom:
    'The report gives Multi-Paxos the same cost for a leader change, however many slots were open. It omits ' +
    "the slots that the new leader proposes again. It also omits the entries that Raft's new leader sends to " +
    'its followers.',
  why:
    'The election looks like the whole leader change: it has its own messages, and an event marks its end. But ' +
    'the cluster has not committed a new entry yet.',
  hints: [
    'After a crash, when can a client first get a successful reply? What must happen between the last vote and ' +
      'that reply?',
    'In Multi-Paxos, much of the work comes after the election: the new leader proposes every open slot again. ' +
      'Raft instead restricts which servers can win (Howard & Mortier 2020).',
    'Use the phase untilNewCommit from phasesOf, for the messages and for the duration. Count all its messages except the heartbeats.',
  ],
  source: 'Howard & Mortier 2020; Paxos Made Simple §3',
};
