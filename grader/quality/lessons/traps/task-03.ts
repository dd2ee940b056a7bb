import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'commits whatever a majority has',
    edits: [{ find: 'if (termAt(quorumIndex) !== currentTerm) return commitIndex;', replace: '' }],
    writtenInStep: 2,
    brokenInStep: 3,
    test: 'survives Figure 8 when the old entry is overwritten',
    shows: [
      /RequestVote\(term 5, last entry 2 of term 3\).*has entry 2 of term 2, and S5 doesn’t/,
      /S5 is the leader of term 5, but lacks entry 2 of term 2/,
      /S5 log \[1\] → \[1 3\]/,
    ],
  },
];
