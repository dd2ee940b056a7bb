import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-WEAK-ADVERSARY',
  title: 'the Byzantine server sends no convincing false messages',
  symptom:
    'Raft and Paxos survive your attack. Your faulty server stays silent or sends malformed messages, and both protocols tolerate that.',
  why: 'Arbitrary behaviour suggests random bytes and missing fields. But a receiver discards such messages, so they have the same effect as silence.',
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
};
