import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ARRIVAL-ONLY',
  step: 2,
  title: 'a rule is checked only when one type of message arrives',
  symptom:
    'The validator has all the messages that it needs, but is stuck. The proposal arrived after its prevotes, or votes arrived before their round began. The code never checked the rule again.',
  why: 'It is natural to count prevotes only in onPrevote. But each rule has several conditions, and any of them may be the last to become true.',
  hints: [
    'Messages arrive in any order, such as three prevotes before their proposal. Does your code keep the early ones? Which function notices when a rule finally applies?',
    'Each rule of Algorithm 1 applies as soon as its conditions hold. Check the rules whenever the messages or the state change (Buchman, Kwon & Milosevic 2018, §3.1).',
    'Let all handlers do the same two things: store the message under its round, and call one function that tries all rules until nothing changes. Store votes and proposals of later rounds, too.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, §3.1',
};
