import { logOf, staleFields, type Explored } from '#harness/suite';
import type { AppendEntries, RaftState } from '#tasks/task-06-live-commitment';

/** Code that awaits reaches a new state after every event, so `runsMax` limits the search. */
export const sharedOptions = {
  servers: 3,
  network: 'reordering',
  stale: staleFields,
  statesMax: 60_000,
  runsMax: 2500,
} as const;

/** S3 is already campaigning in term 5 when S1 wins term 4 with S2's vote. */
export const s3CampaignsInTerm5: Readonly<Record<string, Partial<RaftState>>> = {
  S1: { currentTerm: 3, log: logOf(2) },
  S2: { currentTerm: 3, log: logOf(2) },
  S3: { currentTerm: 5, votedFor: 'S3', log: logOf(3) },
};

export const s1LeadsTerm4: NonNullable<Explored['setup']> = [
  { do: 'fire', node: 'S1', timer: 'election' },
  { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
];

/** S2's vote makes S3 the leader of term 5. */
export const s2VotesForS3 = {
  do: 'inject',
  from: 'S3',
  to: 'S2',
  message: { type: 'RequestVote', term: 5, candidateId: 'S3', lastLogIndex: 1, lastLogTerm: 3 },
} as const;

/** S3 sends this message as the leader of term 5. It replaces S1's whole log. */
export const appendFromTerm5: AppendEntries = {
  type: 'AppendEntries',
  term: 5,
  leaderId: 'S3',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: logOf(3),
  leaderCommit: 0,
};

export const leadsTerm6 = [
  { field: 'role', is: 'leader' },
  { field: 'currentTerm', is: 6 },
] as const;
