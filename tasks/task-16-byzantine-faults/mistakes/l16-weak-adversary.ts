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
  title: 'the Byzantine server sends no convincing false messages',
  symptom:
    'Raft and Paxos survive your attack. Your faulty server stays silent or sends malformed messages, and both protocols tolerate that.',
  why: 'Arbitrary behaviour suggests random bytes and missing fields. But a receiver discards such messages, so they have the same effect as silence.',
  fix: 'Send well-formed messages at the moment they are expected, but with false contents.',
  hints: [
    "What does a correct server do with your faulty server's messages? Would it behave differently if the faulty server were down?",
    "A Byzantine node causes harm by sending plausible but conflicting messages to different nodes (Lamport, Shostak & Pease 1982, §1, §2). A message that can't be parsed does no more harm than silence.",
    "The faulty server must send messages that the correct servers accept and act on. Silence is not enough, and neither is a message that they can't parse. In an attack, let two majorities share only the faulty server, and make it lie to them.",
  ],
  fixes: {
    attack:
      "Let two majorities share only the faulty server, and give it a behaviour that lies to them. Silence is not enough. To elect two leaders, use `double-vote`. For another goal, ask what the shared server must lie about, and find that behaviour in the lesson's table.",
    'byzantine.sends':
      'For `equivocate`, send the nodes in behaviour.to the result of `view.lies.contradict`, which is a well-formed conflicting message. If it returns undefined, send the original. Pass every other behaviour to suppliedFaults.sends.',
    'byzantine.hears':
      "Return the result of suppliedFaults.hears unchanged. If you build a false reply yourself, it must have the protocol's own format, or it convinces nobody.",
  },
  source: 'Lamport, Shostak & Pease 1982, §1, §2',
  step: 2,
  affects: ['attack', 'byzantine.sends', 'byzantine.hears'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the attack breaks no rule, because crash-tolerant protocols tolerate this behaviour',
      seen: isHarmless,
    },
    {
      kind: 'test',
      weight: 4,
      says: "the faulty server's messages are not in the protocol's format",
      seen: sendsInvalidMessages,
    },
  ],
};
