import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-CAMPAIGN',
  title: 'a server stops campaigning before its removal is committed',
  symptom:
    'The only server with the newest log refuses to run and refuses to vote for the others, so nobody is elected.',
  why: 'A server outside the cluster seems to have no business leading it.',
  fix: 'Let a non-member campaign while its configuration is uncommitted.',
  hints: [
    'S1 removes itself from {S1 S2}, and restarts before S2 has the entry. Would S1 vote for S2?',
    'A removed server may be needed as leader until the new configuration is committed (thesis §4.2.2).',
    'Also return true if the configuration’s index is above commitIndex.',
  ],
  source: 'Raft thesis §4.2.2',
  affects: ['mayCampaign'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only a server with an uncommitted removal decides wrongly',
      seen: ({ rows }) =>
        rows({ tag: 'campaign' }).length > 0 &&
        rows({ tag: 'campaign' }).every(({ tags, value }) => tags.includes('being-removed') && value === false),
    },
  ],
};
