import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'votes for the longer log',
    edits: [
      {
        find: 'if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;',
        replace: '',
      },
      { find: 'resetElectionTimer(ctx);', replace: '' },
      { find: 'resetElectionTimer,', replace: '' },
    ],
    writtenInStep: 1,
    brokenInStep: 4,
    test: 'elects nobody who lacks a committed entry',
    shows: [
      /has entry 1 of term 2, and S\d doesn’t/,
      /is the leader of term 3, but lacks entry 1 of term 2/,
      /last entry 2 of term 1/,
      /the longer log wins/,
    ],
  },
];
