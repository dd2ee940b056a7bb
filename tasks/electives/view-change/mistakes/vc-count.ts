import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-COUNT',
  title: 'a certificate is accepted without 2f different backups',
  symptom:
    'Faulty replicas can build a certificate for a request that was never prepared. That request may then replace a committed request.',
  why: 'It is easy to use the length of the list as the number of voters.',
  hints: [
    'The primary has signed the pre-prepare and one prepare. How many replicas support the request?',
    'The 2f prepares must be signed by different backups (Castro & Liskov 1999, §4.4).',
    "For each certificate, collect the signers of its matching prepares in a set. Leave out the primary of the certificate's view, and require at least 2f signers.",
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 2,
};
