import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-CROSS-VIEW',
  title: 'votes with different views, sequence numbers or kinds are treated as conflicting',
  symptom:
    'The code accuses a correct replica that prepared different requests for different sequence numbers, or in different views. Both are allowed.',
  why: 'The key for stored votes lacks the view, the sequence number or the kind. With only one request and one view, the bug stays hidden.',
  hints: [
    'Your code reports two votes as a conflict. Which of their fields differ, apart from the digest? Could a correct replica have signed both?',
    'A correct replica accepts no second digest for the same view and sequence number (Castro & Liskov 1999, §4.2). In another view, the number may go to another request.',
    'Two votes can conflict only if they have the same signer, type, view and seq. Compare all four. If you build a key from them, put a separator between them.',
  ],
  fixes: {
    observe:
      'Compare a vote only with an earlier one that has the same signer, type, view and seq. If you build a key from these four, put a separator between them.',
    verifyEvidence:
      'In verifyEvidence, return false unless the two votes have the same signer, type, view and seq. A correct replica may sign different digests if any of the last three differs.',
  },
  source: 'Castro & Liskov 1999, §4.2',
  step: 1,
};
