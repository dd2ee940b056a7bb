import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-VOTE-NOT-RECORDED',
  title: "the acceptor replies with a vote, but does not record both the vote's ballot and its value",
  fix: 'Set acceptedN to n and acceptedV to v, whatever the value is. Later promises report these two fields, and nothing else.',
  step: 3,
};
