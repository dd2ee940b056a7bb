import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ARRIVAL-ONLY',
  step: 2,
  title: 'a rule is not tried when its last condition comes true, such as after a proposal, or after an own vote',
  symptom:
    'The validator has all the messages that it needs, but is stuck. The proposal arrived after its prevotes, or votes arrived before their round began. The code never checked the rule again.',
  why: 'It is natural to count prevotes only in onPrevote. But each rule has several conditions, and any of them may be the last to become true.',
  hints: [
    'Messages arrive in any order, such as three prevotes before their proposal. Does your code keep the early ones? Which function notices when a rule finally applies?',
    'Each rule of Algorithm 1 applies as soon as its conditions hold. Check the rules whenever the messages or the state change (Buchman, Kwon & Milosevic 2018, §3.1).',
    'Let all handlers do the same two things: store the message under its round, and call one function that tries all rules until none applies. Your own vote can complete a quorum for the next rule.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, §3.1',
};
