import type { Behaviour } from '../../harness/node/behaviour.ts';

/** Briefly describes a Byzantine server's behaviour. */
export function describeBehaviour(behaviour: Behaviour): string {
  switch (behaviour.do) {
    case 'silent':
      return 'it sends nothing';
    case 'selective':
      return `it sends only to ${behaviour.to.join(' and ')}`;
    case 'delay':
      return `it delays its messages by ${behaviour.byMs} ms`;
    case 'equivocate':
      return behaviour.to.length > 0
        ? `it sends one message to ${behaviour.to.join(', ')} and a conflicting one to the others`
        : 'it sends conflicting messages to different nodes';
    case 'forge-ack':
      return 'it acknowledges entries and values without storing them';
    case 'double-vote':
      return 'it votes for every value';
    case 'impersonate':
      return 'it also forges votes from other nodes';
    case 'bit-flip':
      return 'it flips one bit in each of its messages';
    case 'replay':
      return 'it sends its messages again, and forwards those that it receives';
    case 'puppet':
      return 'it may send any message that it can sign';
  }
}
