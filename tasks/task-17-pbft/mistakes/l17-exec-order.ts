import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-EXEC-ORDER',
  title: 'a request is executed before a request with a lower sequence number',
  symptom:
    'Replicas commit the same requests but end in different states, so clients get different results. A replica executed sequence number 2 before 1.',
  why: 'The handler executes a request as soon as its last commit arrives. Without delays, that happens in order.',
  hints: [
    'Before your replica executes a request, how does it know that all lower sequence numbers are done?',
    'Each replica executes requests in the order of their sequence numbers, once all lower ones are executed (Castro & Liskov 1999, §4.2).',
    "Don't execute the slot of the message that has just arrived. After each message, check state.lastExecuted + 1 in a loop, and stop at the first number that isn't committed.",
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 4,
};
