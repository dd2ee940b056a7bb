import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-CAMPAIGN',
  title: 'a server stops campaigning before its removal is committed',
  symptom:
    'The only server with the newest log neither starts an election nor votes for the others, so no leader is elected.',
  why: 'It seems that a server outside the configuration should never be the leader.',
  hints: [
    'S1 removes itself from {S1 S2}, and restarts before S2 has the entry. Would S1 vote for S2?',
    'A removed server may be needed as leader until the new configuration is committed (Raft thesis §4.2.2).',
    "In mayCampaign, return true if this server is a member, and also if the configuration's index is above commitIndex.",
  ],
  source: 'Raft thesis §4.2.2',
  step: 2,
  affects: ['mayCampaign'],
};
