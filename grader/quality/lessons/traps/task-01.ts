import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'takes a success to confirm its whole log',
    edits: [
      { find: 'ctx));\n  void ctx.persist();', replace: 'ctx));' },
      {
        find: `if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
          return;
        }`,
        replace: '',
      },
      { find: "if (state.role !== 'leader' || request.term !== state.currentTerm) return;", replace: '' },
      { find: 'const matchIndex = state.matchIndex[from] ?? 0;', replace: '' },
      {
        find: 'Math.max(matchIndex, request.prevLogIndex + request.entries.length)',
        replace: 'ctx.log.lastIndex(state)',
      },
      { find: 'Math.max(nextIndex, state.matchIndex[from] + 1)', replace: 'ctx.log.lastIndex(state) + 1' },
      {
        find: 'else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: 'else {',
      },
    ],
    writtenInStep: 4,
    brokenInStep: 5,
    test: 'does not count what it appended after it had asked',
    shows: [/S2 ──success/, /S1 has matchIndex 3 for S2, but S2 has persisted S1.s log only up to entry 2/],
  },
];
