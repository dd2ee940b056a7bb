import type { Evidence, Mistake } from '#mistake';

const prepareQuorumTest = 'is prepared by matching prepares of 2f backups';

/**
 * Whether the test cases show a replica that sends its commit after prepares from too few backups, but does require a
 * pre-prepare.
 */
const acceptsTooFewPrepares = ({ rows }: Evidence): boolean =>
  rows({ test: prepareQuorumTest, kind: 'unexpected-commit' }).length > 0 &&
  rows({ test: prepareQuorumTest, tag: 'without-pre-prepare' }).length === 0;

export const mistake: Mistake = {
  id: 'L17-PREPARED-COUNT',
  title: 'a request counts as prepared with prepares from too few different backups',
  symptom:
    'Two replicas have prepared two different requests under one number. This may not show at once, because the commits can still tell them apart. But in a view change such certificates prove nothing.',
  why: 'A certificate takes 2f + 1 replicas, and the primary is one of them. But the primary’s vote is the pre-prepare. If you also count its prepare, or a backup’s second prepare, or add one for the pre-prepare, you count somebody twice.',
  fix: 'Count the different backups whose prepares match. It takes 2f: this replica counts if it is a backup, the primary never does. Or let the primary send a prepare like everybody else, and ask for 2f + 1.',
  hints: [
    'Four replicas, and the primary lies: it proposes A to S2 and B to S3, and sends each of them a matching prepare. How many prepares does S2 count, and how many does S3?',
    'prepared(m, v, n, i) is true if replica i has the request, its pre-prepare, and 2f prepares from different backups that match the pre-prepare (Castro & Liskov 1999, §4.2). Together with the primary these are 2f + 1 replicas, and any two sets of 2f + 1 share a correct one.',
    'Leave out prepares of ctx.primaryOf(view), count each signer once, and compare with quorum − 1.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it counts a request as prepared with fewer than 2f backups',
      seen: acceptsTooFewPrepares,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica sent its commit after prepares from fewer than 2f backups, by whatever name and for whatever digest',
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
      says: 'two digests were prepared for one view and number',
      seen: ({ broke }) => broke('PREP-AGREE'),
    },
  ],
};
