import type { Rule } from '../../harness/trace/checker.ts';

export const vrRules = {
  viewChange: {
    id: 'VR-VIEW-CHANGE',
    name: 'A replica joins a view change, and reports its log once f others have joined',
    source: 'VR Revisited §4.2, steps 1 and 2',
  },
  newLog: {
    id: 'VR-NEW-LOG',
    name: 'The new primary takes the most recent of f + 1 logs',
    source: 'VR Revisited §4.2, step 3',
  },
  startView: {
    id: 'VR-START-VIEW',
    name: 'A replica replaces its log only when it enters a later view',
    source: 'VR Revisited §4.2, step 5, and §5.2 as corrected',
  },
  recovery: {
    id: 'VR-RECOVERY',
    name: "Recovery needs f + 1 fresh responses, including the latest primary's",
    source: 'VR Revisited §4.3',
  },
  /** The part of `abstention` that doesn't answer the lesson's question. */
  recoveryResponses: {
    id: 'RECOVER-FIRST',
    name: 'A replica responds to a Recovery message only while its status is normal',
    source: 'VR Revisited §4.3',
  },
  abstention: {
    id: 'RECOVER-FIRST',
    name: 'A recovering replica takes no part in the protocol',
    source: 'VR Revisited §4.3',
  },
  restarts: {
    id: 'CRASH-CONSISTENT',
    name: 'A vote expires when its sender restarts',
    source: 'Michael et al. 2017, §4, §6',
  },
  survival: {
    id: 'OPERATION-KEPT',
    name: 'A committed operation keeps its log position in every later view',
    source: 'VR Revisited §8.1',
  },
  progress: {
    id: 'LIVE',
    name: 'Progress',
    statement:
      'While enough replicas are up and can communicate, view changes and recoveries finish, and requests are executed',
    source: 'VR Revisited §8.1, §8.2',
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every correct solution satisfies, causes before their consequences. */
export const vrInvariants: readonly string[] = ['RECOVER-FIRST', 'OPERATION-KEPT'];
