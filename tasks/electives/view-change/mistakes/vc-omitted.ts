import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-OMITTED',
  title: 'the VIEW-CHANGE omits a certificate',
  symptom: 'The new primary gives the sequence number of an executed request to another one, and replicas diverge.',
  why: 'Requests that are already executed, or were prepared several views ago, look finished.',
  hints: [
    'You are the only replica in the quorum with a certificate for number 5. Do the others know that you executed it?',
    'A VIEW-CHANGE has a certificate for each request that prepared above the stable checkpoint (Castro & Liskov 1999, §4.4).',
    'Send state.prepared as it is, without filtering by view or by lastExecuted.',
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 1,
};
