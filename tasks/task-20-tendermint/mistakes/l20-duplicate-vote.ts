import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-DUPLICATE-VOTE',
  title: "a signer's power is added once per message, so a duplicated vote counts twice",
  fix: 'Count each signer once, for example with votingPower(messages, ctx). The network can deliver a vote several times.',
  step: 2,
};
