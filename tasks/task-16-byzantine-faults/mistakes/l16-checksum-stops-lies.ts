import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-CHECKSUM-STOPS-LIES',
  title: 'a checksum is assumed to make a lying server harmless for Raft and Paxos',
  fix: 'Let the checksum excuse only bit-flip. A liar computes a valid checksum for its false message.',
  step: 7,
};
