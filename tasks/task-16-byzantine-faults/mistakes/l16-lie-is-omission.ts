import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LIE-IS-OMISSION',
  title: 'Raft or Paxos is said to tolerate a Byzantine behaviour',
  fix: 'List the omissions, and treat every other behaviour as Byzantine. Only silent, selective, and bit-flip with a checksum are omissions, and every fault must be one.',
  step: 7,
};
