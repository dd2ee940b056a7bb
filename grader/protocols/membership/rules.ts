import type { Rule } from '../../harness/trace/checker.ts';

export const membershipRules = {
  latest: {
    id: 'LATEST-CONFIG',
    name: 'A server uses the latest configuration in its log',
    source: 'Raft thesis §4.1',
  },
  snapshot: {
    id: 'SNAPSHOT-CONFIG',
    name: 'A snapshot stores the configuration as of its last entry',
    source: 'Raft thesis §5.1',
  },
  quorum: { id: 'MEMBER-QUORUM', name: 'A quorum is a majority of the members', source: 'Raft thesis §4.1, §4.2.2' },
  oneChange: { id: 'ONE-CHANGE', name: 'The membership changes by one server at a time', source: 'Raft thesis §4.1' },
  ownTerm: {
    id: 'OWN-TERM-FIRST',
    name: 'A leader commits an entry of its term before it changes the membership',
    source: 'Raft thesis §4.1, corrected in 2015',
  },
  completion: {
    id: 'CHANGE-DONE',
    name: 'A change is complete once its entry is committed',
    source: 'Raft thesis §4.1',
  },
  catchUp: {
    id: 'CATCH-UP-FIRST',
    name: 'A new server catches up before it becomes a member',
    source: 'Raft thesis §4.2.1',
  },
  removedServer: {
    id: 'REMOVED-SERVER',
    name: 'A removed server may campaign and lead until its removal is committed',
    source: 'Raft thesis §4.2.2',
  },
  disruption: {
    id: 'NO-DISRUPTION',
    name: 'Vote requests are ignored while a leader is active, and only then',
    source: 'Raft thesis §4.1, §4.2.3',
  },
  progress: {
    id: 'LIVE',
    name: 'Progress',
    statement:
      'While a majority of the members can communicate, they elect a leader and complete commands and membership changes',
    source: 'Raft thesis §4.2.4',
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every correct solution satisfies, causes before their consequences. */
export const membershipInvariants: readonly string[] = [
  'OWN-TERM-FIRST',
  'ONE-CHANGE',
  'SNAPSHOT-CONFIG',
  'LATEST-CONFIG',
  'MEMBER-QUORUM',
  'COMMIT-MONO',
  'ONE-VOTE',
  'LM',
  'ES',
  'LC',
  'SMS',
];
