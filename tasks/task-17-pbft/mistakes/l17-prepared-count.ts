import type { Evidence, Mistake } from '#mistake';

const prepareQuorumTest = 'sends a commit as soon as a quorum has voted';

/**
 * Whether the test cases show a replica that sends its commit after prepares from too few backups, but does require a
 * pre-prepare.
 */
const acceptsTooFewPrepares = ({ rows }: Evidence): boolean =>
  rows({ kind: 'unexpected-commit', test: prepareQuorumTest }).length > 0 &&
  rows({ test: prepareQuorumTest, tag: 'without-pre-prepare' }).length === 0;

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
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the replica treats a request as prepared with prepares from fewer than 2f backups',
      seen: acceptsTooFewPrepares,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica sent its commit with prepares from fewer than 2f backups, even counting forged or mismatched prepares',
      seen: ({ broke, pbft }) =>
        broke('PREP-AGREE') &&
        pbft.certificates.some(
          ({ needed, backups, ofAnyDigest, byName, accepted }) =>
            Math.max(backups, ofAnyDigest, byName) < needed && accepted < 2,
        ),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'two digests were prepared for one view and sequence number',
      seen: ({ broke }) => broke('PREP-AGREE'),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the replica sends a commit too early',
      seen: ({ rows }) => rows({ kind: 'unexpected-commit' }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the replica counts each backup once, and only its quorum is too small',
      seen: ({ rows, passed }) => passed(prepareQuorumTest) && rows({ tag: 'one-prepare-short' }).length > 0,
    },
  ],
};
