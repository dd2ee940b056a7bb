import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a test case failed because votes for different views, sequence numbers or phases were treated as conflicting.
 */
const comparesUnrelatedVotes = ({ rows }: Evidence): boolean =>
  rows({ test: 'accuses nobody who has given one word a place', tag: 'different-slots', kind: 'false-accusation' })
    .length > 0 ||
  rows({ test: 'judges evidence by itself', tag: 'different-slots', kind: 'result' }).some(
    ({ value }) => value === true,
  );

export const mistake: Mistake = {
  id: 'L18-CROSS-VIEW',
  title: 'votes for different views or numbers, or of different kinds, are taken for a contradiction',
  symptom:
    'A correct replica is accused because it prepared one request for number 1 and another for number 2, or one in view 0 and another in view 1, as it should.',
  why: 'The key under which the votes are stored lacks the view, the number or the kind. With one request in one view nobody notices.',
  fix: 'Compare only votes of the same signer, kind, view and number, in observe and in verifyEvidence alike.',
  hints: [
    'S1 leads view 0 and view 4, and proposes different requests for number 1 in them. Is that allowed? And why does your code object to it?',
    'A correct replica accepts no second digest for the same view and sequence number (Castro & Liskov 1999, §4.2). In another view, the number may go to another request.',
    'Build a key from signer, type, view and seq, with a separator between them. Use this one function wherever you compare two votes.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it takes votes for two views or numbers, or of two kinds, for a contradiction',
      seen: comparesUnrelatedVotes,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a replica accused another because of votes for different views or numbers, or of different kinds',
      seen: ({ pbft }) => pbft.accusations.some(({ flaw }) => flaw === 'place' || flaw === 'kind'),
    },
  ],
};
