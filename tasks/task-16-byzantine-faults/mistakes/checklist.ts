import type { Checklist } from '#mistake';

const silence = 'classifies silence as a crash and skipped messages as an omission';
const network = 'does not blame a node for network faults';
const conflicts = 'classifies a node as Byzantine only if it signs conflicting values';
const forgottenVote = 'distinguishes a crash from a vote forgotten after a restart';
const electionSafety = 'breaks Election Safety with one Byzantine server out of three';
const leaderCompleteness = 'breaks Leader Completeness with one Byzantine server out of three';
const shortLists = 'classifies every short list of observations';

export const checklist: Checklist = [
  {
    step: 1,
    title:
      'the witness has observations that prove nothing, or lacks one of the two that prove an omission or a conflict',
    affects: ['classifyFault'],
  },
  {
    step: 1,
    title: 'the code returns the first fault that it finds, although later observations prove a stronger class',
    affects: ['classifyFault'],
    tests: [silence, conflicts, forgottenVote, shortLists],
  },
  {
    step: 1,
    title: 'only `sent` shows that the node still ran after a `missed`, although `signed` and `late` show it too',
    affects: ['classifyFault'],
    tests: [silence, network, shortLists],
  },
  {
    step: 1,
    title: 'two `signed` observations count as a conflict without having both the same `place` and different values',
    affects: ['classifyFault'],
    tests: [conflicts, forgottenVote, shortLists],
  },
  {
    step: 1,
    title: 'a `restarted` with no `missed` before it is not counted as a crash',
    affects: ['classifyFault'],
    tests: [silence, network, forgottenVote, shortLists],
  },
  {
    step: 2,
    title: 'the two correct servers can reach each other, so the second one learns of the term before its own election',
    affects: ['attack'],
  },
  {
    step: 2,
    title: "the script doesn't `wait` after an election timeout, so the votes never arrive",
    affects: ['attack'],
    tests: [electionSafety, leaderCompleteness],
  },
  {
    step: 2,
    title: "the faulty server is not in a group with each candidate, so one candidate can't get its vote",
    affects: ['attack'],
  },
  {
    step: 2,
    title: "the faulty server has a behaviour that doesn't grant a second vote in the same term",
    affects: ['attack'],
  },
  {
    step: 3,
    title: 'the second candidate starts only one election, for a term in which the faulty server has already voted',
    affects: ['attack'],
  },
  {
    step: 3,
    title: "the script doesn't `wait` after the write, so the links change before the entry is committed",
    affects: ['attack'],
  },
  {
    step: 3,
    title: 'the second candidate can hear the first leader, so it receives the entry that it should lack',
    affects: ['attack'],
  },
  {
    step: 3,
    title:
      'the faulty server stores the entry and compares logs correctly, so it denies its vote to a candidate without the entry',
    affects: ['attack'],
  },
  {
    step: 4,
    title: 'the links are listed in separate `cut` steps, although each `cut` replaces the previous one',
    affects: ['attack'],
  },
  {
    step: 4,
    title: "the second proposer's ballot is rejected, and the script never fires its `'retry'` timer",
    affects: ['attack'],
  },
  {
    step: 4,
    title: 'the second proposer can reach a correct acceptor that accepted the first value, so it adopts that value',
    affects: ['attack'],
  },
  {
    step: 4,
    title: "the script doesn't `wait` after an `ask` or a retry, so a proposer never learns its value",
    affects: ['attack'],
  },
  {
    step: 5,
    title: 'the conflicting message goes to the wrong nodes: exactly those in `behaviour.to` must get it',
    affects: ['byzantine.sends'],
  },
  {
    step: 5,
    title: '`sends` returns nothing, or a list with `undefined`, if `contradict` finds no conflicting message',
    affects: ['byzantine.sends'],
  },
  {
    step: 5,
    title:
      "`sends`, `replies` or `hears` doesn't return the result of `suppliedFaults` for the calls that it doesn't handle itself",
    affects: ['byzantine.sends', 'byzantine.replies', 'byzantine.hears'],
  },
  {
    step: 5,
    title: 'a node in `behaviour.to` gets the original message in addition to the conflicting one',
    affects: ['byzantine.sends'],
  },
  {
    step: 6,
    title: "the receiver doesn't compare the checksum in the envelope with a new digest of the received message",
    affects: ['withChecksum'],
  },
  {
    step: 6,
    title:
      'the two sides hash different things, such as the message when sending and the whole envelope when receiving',
    affects: ['withChecksum'],
  },
  {
    step: 6,
    title:
      "the receiver assumes that the envelope has all its fields, although a flipped bit can change a field's name",
    affects: ['withChecksum'],
  },
  {
    step: 6,
    title: 'the checksum covers only a part of the message',
    affects: ['withChecksum'],
  },
  {
    step: 6,
    title: 'the listener gets the envelope instead of the original message',
    affects: ['withChecksum'],
  },
  {
    step: 7,
    title: 'a server with the behaviour `delay` counts towards f, although it is only slow',
    affects: ['withstands'],
  },
  {
    step: 7,
    title: '`bit-flip` is judged without looking at `checksum`, or a checksum also excuses behaviours that lie',
    affects: ['withstands'],
  },
  {
    step: 7,
    title: 'a bound is off by one: half of the servers is taken for a majority, or n = 3f counts as enough',
    affects: ['withstands'],
  },
  {
    step: 7,
    title: 'for Raft and Paxos, a behaviour that sends extra messages, such as `replay`, counts as an omission',
    affects: ['withstands'],
  },
  {
    step: 7,
    title: 'for Raft and Paxos, only the kinds of faults are checked, and not whether a majority is correct',
    affects: ['withstands'],
  },
];
