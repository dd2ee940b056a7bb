import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'replaces its whole log and state with every snapshot',
    edits: [
      { find: 'if (lastIncludedIndex > state.commitIndex) {', replace: '{' },
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace: 'state.log = [];',
      },
    ],
    writtenInStep: 6,
    brokenInStep: 7,
    test: 'keeps what was confirmed when a snapshot comes late',
    shows: [/S1 has matchIndex 6 for S2, but/, /truncated from entry 6/, /installing a snapshot drops later entries/],
  },
];
