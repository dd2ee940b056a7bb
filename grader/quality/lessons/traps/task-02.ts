import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'replaces everything after prevLogIndex',
    edits: [
      {
        find: 'entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term)',
        replace: 'entries.length > 0 ? 0 : -1',
      },
      {
        find: 'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
        replace: '',
      },
      { find: '{\n if (mustPersist) void ctx.persist();', replace: '{' },
      { find: 'if (mustPersist) void ctx.persist();', replace: '' },
    ],
    writtenInStep: 2,
    brokenInStep: 3,
    test: 'loses no committed entry to messages that arrive late',
    shows: [
      /log \[1\] → \[1 2 2\]/,
      /S2 no longer has entry 3 of term 2/,
      /truncated from entry 3/,
      /S2 is the leader of term 3, but lacks entry 3/,
    ],
  },
];
