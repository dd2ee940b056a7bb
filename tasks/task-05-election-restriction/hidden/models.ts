import { put, raftRules, type Explored } from '#harness/suite';

type Setup = NonNullable<Explored['setup']>;

/** Only a leader reads these fields, and the election module does not use them. */
export const stale: NonNullable<Explored['stale']> = [
  { fields: ['nextIndex', 'matchIndex'], unless: { field: 'role', is: 'leader' } },
];

export const s1LeadsTerm1: Setup = [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }];

/** S1 leads term 1 with two unreplicated entries. The others restart so that they know of no leader. */
export const twoEntriesOnS1: Setup = [
  ...s1LeadsTerm1,
  ...['x', 'y'].flatMap((key): Setup => [
    { do: 'ask', node: 'S1', message: put(key) },
    { do: 'deliver', among: ['S1'] },
  ]),
  ...['S2', 'S3'].flatMap((node): Setup => [
    { do: 'crash', node },
    { do: 'restart', node },
  ]),
];

/** Code that never elects a leader must fail too. */
export const s1CanWin: NonNullable<Explored['goals']> = [
  {
    node: 'S1',
    when: [{ field: 'role', is: 'leader' }],
    otherwise: 'S1 can never win an election',
    rule: raftRules.votesCounted,
  },
];
