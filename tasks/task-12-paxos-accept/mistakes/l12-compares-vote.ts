import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-COMPARES-VOTE',
  title: "the request's ballot is compared with the acceptor's last vote, instead of with its promise",
  fix: 'Compare n with state.promised. An acceptor can promise a higher ballot without voting, and must then reject the ballots in between.',
  step: 3,
};
