import type { Evidence, Mistake } from '#mistake';

/** Faulty behaviours that never forge a plausible message. Undefined means that no server is faulty. */
const nonForgingBehaviours: readonly unknown[] = [undefined, 'silent', 'selective', 'delay', 'bit-flip', 'replay'];

/**
 * Whether the learner's attack failed because it forges no plausible message. A 'puppet' is a node that the attack
 * controls by injecting messages.
 */
const isHarmless = ({ rows }: Evidence): boolean =>
  rows({ kind: 'harmless-attack' }).some(
    ({ details: { behaviour, injects } }) =>
      nonForgingBehaviours.includes(behaviour) || (behaviour === 'puppet' && injects === false),
  );

const sendsInvalidMessages = ({ rows }: Evidence): boolean =>
  rows({ kind: ['malformed-message', 'invalid-signature', 'wrong-grant'] }).length > 0;

export const mistake: Mistake = {
  id: 'L16-WEAK-ADVERSARY',
  title: 'the liar says nothing that anybody would believe',
  symptom:
    'Raft and Paxos survive your attack. Your liar keeps silent or sends noise, which these protocols are made for, or it sends messages that nobody can read.',
  why: '“Anything” sounds like chaos: random bytes, missing fields. But a receiver throws those away, as if nothing had been sent.',
  fix: 'Lie in the protocol’s own format: send a vote, a promise or an acknowledgement with all its fields, when it is due, and with something untrue in it.',
  hints: [
    'What does a correct server do with your liar’s messages? Would it do anything else if the liar were down?',
    'A traitor does harm by sending different, plausible orders to different lieutenants (Lamport, Shostak & Pease 1982, §1, §2). A message that nobody can parse does no more than silence.',
    'Use the lies that are provided: `grant` is a reply in the protocol’s own format, `contradict` a message of the same kind. In the attacks use `double-vote` or `forge-ack`, and don’t let the two halves of the cluster compare what they were told.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §1, §2',
  affects: ['attack', 'byzantine.sends', 'byzantine.hears'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the attack breaks nothing, because crash-tolerant protocols tolerate this liar',
      seen: isHarmless,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the liar’s messages don’t have the protocol’s format',
      seen: sendsInvalidMessages,
    },
  ],
};
