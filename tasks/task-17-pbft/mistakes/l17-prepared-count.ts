import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PREPARED-COUNT',
  title: 'a request counts as prepared with prepares from too few different backups',
  symptom:
    "Two replicas prepare different requests for one sequence number. The commit phase may hide the bug at first, but a view change can't rely on such certificates.",
  why: 'A certificate needs 2f + 1 replicas, and the primary votes with its pre-prepare. It is easy to count a replica twice: the primary for its prepare, or a backup for a duplicate. Counting the pre-prepare among the 2f prepares has the same effect.',
  hints: [
    'Which replicas have voted for the request when your replica sends its commit? Is each counted only once, including the primary, and are they enough?',
    "A replica is prepared when it has the pre-prepare and matching prepares from enough different backups (Castro & Liskov 1999, §4.2). The pre-prepare is the primary's only vote. Together, these replicas must be a quorum.",
    'Ignore prepares from ctx.primaryOf(view), and count each other signer once. Add 1 for the pre-prepare. Send your commit only if that sum is a quorum, as your current step defines it.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 3,
};
