import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-PEERS',
  title: 'the size of the cluster includes machines that are not members',
  fix: 'Take the size from state.configuration.servers. ctx.peers lists all other machines, whether or not they are members.',
  step: 2,
};
