import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-OUTSIDER',
  title: 'a server that is not a member counts towards the majority',
  symptom:
    "The code counts a leader that has removed itself, or a server that is catching up. The resulting “majority” may not overlap the next leader's majority.",
  why: 'In a fixed cluster every server counts, and the leader always counts itself.',
  hints: [
    'The members are S2 and S3. S1 leads, and S1 and S2 have an entry. How many members have it?',
    'Neither a server that is catching up nor a leader outside its configuration counts (Raft thesis §4.2.1, §4.2.2).',
    'In isQuorum, count only those of the given servers that are in state.configuration.servers. Make no exception for ctx.id.',
  ],
  source: 'Raft thesis §4.2.1, §4.2.2',
  step: 2,
  affects: ['isQuorum'],
};
