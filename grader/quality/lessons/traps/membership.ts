import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'waits only for the changes that it knows',
    edits: [
      {
        find: "if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };",
        replace: '',
      },
      {
        find: 'if (changeOf(state)) return',
        replace: 'if (changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
    writtenInStep: 5,
    brokenInStep: 6,
    test: 'loses no entry when two leaders start different changes',
    shows: [
      /S1 is the leader of term 3, but lacks entry \d+ of term 2, which S2 committed/,
      /configuration \{S1 S3 S4\}.*configuration \{S2 S3 S4\}/,
    ],
  },
];
