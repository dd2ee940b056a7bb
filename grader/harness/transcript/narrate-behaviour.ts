import type { Behaviour } from '../node/behaviour.ts';

/** Briefly describes a Byzantine server's behaviour. */
export function describeBehaviour(behaviour: Behaviour): string {
  switch (behaviour.do) {
    case 'silent':
      return 'it says nothing';
    case 'selective':
      return `it talks to ${behaviour.to.join(' and ')} only`;
    case 'delay':
      return `its messages leave ${behaviour.byMs} ms late`;
    case 'equivocate':
      return behaviour.to.length > 0
        ? `it tells ${behaviour.to.join(' and ')} one thing, and the others another`
        : 'it tells some one thing, and others another';
    case 'forge-ack':
      return 'it claims to have done whatever it is asked to do';
    case 'double-vote':
      return 'it votes for everything';
    case 'impersonate':
      return 'it also votes in the names of others';
    case 'bit-flip':
      return 'one bit of each of its messages is wrong';
    case 'replay':
      return 'it sends its messages again, and forwards those that it receives';
    case 'puppet':
      return 'it may say anything that it can sign';
  }
}
