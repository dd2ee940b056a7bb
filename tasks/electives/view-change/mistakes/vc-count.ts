import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-COUNT',
  title: 'a certificate is accepted without 2f different backups',
  symptom: 'Faulty replicas can prove a request that never prepared, and that competes with a committed one.',
  why: 'The length of a list is easily taken for the number of voters.',
  fix: 'Count distinct signers, without the primary of the certificate’s view.',
  hints: [
    'The primary has signed the pre-prepare and one prepare. How many replicas support the request?',
    'The 2f prepares must be signed by different backups (§4.4).',
    'Collect the signers in a set, remove that view’s primary, and require 2f.',
  ],
  source: 'Castro & Liskov 1999, §4.4',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only certificates with too few different backups are misjudged',
      seen: ({ rows }) =>
        rows({ tag: 'count' }).length > 0 && rows({ tag: 'view-change', withoutTag: 'count' }).length === 0,
    },
  ],
};
