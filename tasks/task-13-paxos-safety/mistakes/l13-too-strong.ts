import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-TOO-STRONG',
  title: 'the checker enforces more than the four rules',
  symptom:
    'The checker rejects correct histories. Examples: a promise is repeated, acceptors hold different values, ' +
    'a request is resent, or the proposer ignores an extra promise.',
  why:
    'Patterns in typical runs look like rules. Usually promises increase, all acceptors end with the same value, ' +
    'and the proposer uses all promises. The rules require none of this.',
  hints: [
    'Look at the history that your checker rejected. Can two values be chosen in it? If not, which of your ' +
      'conditions fails, and which rule requires that condition?',
    'A checker may reject only what one of its rules forbids (Paxos Made Simple §2.2). A history may look odd and still be safe: messages repeat, arrive out of order or have no effect.',
    "Reject a history only for what one of the rules forbids. Compare the condition that failed with the lesson's wording of its rule. A promise binds only its own acceptor, and matters only when a value is accepted or proposed. Two proposals under one ballot break a rule only if their values differ. Where a rule says “some”, one example is enough.",
  ],
  source: 'Paxos Made Simple §2.2 (P1a, P2c)',
  step: 1,
  affects: ['checkTrace', 'explore'],
};
