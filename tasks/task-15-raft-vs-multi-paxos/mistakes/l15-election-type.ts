import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ELECTION-TYPE',
  title: 'a RequestVote or a prepare does not count as an election message',
  fix: "Compare requestType with both 'RequestVote' and 'prepare', spelled exactly so, before any other test. Otherwise they get your default kind.",
  step: 1,
};
