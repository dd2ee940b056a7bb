import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-TIMEOUT-QUORUM',
  title: 'the prevote or precommit timeout does not start on every quorum of votes',
  fix: "Count this round's votes whatever their id, including your own. Start the 'prevote' timeout once you have prevoted, and the 'precommit' timeout in every step.",
  step: 3,
};
