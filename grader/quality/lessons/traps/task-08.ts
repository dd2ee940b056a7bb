import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'serves reads as soon as it leads',
    edits: [
      {
        find: "state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm",
        replace: "state.role === 'leader'",
      },
    ],
    writtenInStep: 2,
    brokenInStep: 3,
    test: 'gives no read index that misses what was committed',
    shows: [/the read would miss that entry/, /serves reads before it has committed/],
  },
];
