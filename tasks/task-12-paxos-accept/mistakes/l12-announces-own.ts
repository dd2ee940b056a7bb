import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ANNOUNCES-OWN',
  title: 'the proposer announces its own value, instead of the value that the acceptors voted for',
  fix: "Announce the vote's v. The proposer may have had to propose a reported value instead of state.proposal.",
  step: 4,
};
