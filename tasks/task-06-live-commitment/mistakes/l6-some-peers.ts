import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-SOME-PEERS',
  title: 'some followers never get a message',
  fix: 'Send to every one of ctx.peers, which does not include this server. A majority is enough to commit, but every follower needs heartbeats.',
  step: 2,
};
