import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'reads from the leader’s own state machine',
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace: `if (request.type === 'read' && state.role === 'leader')
    return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
  await ctx.propose(request, commandOf(request));`,
      },
    ],
    writtenInStep: 2,
    brokenInStep: 5,
    test: 'reads nothing stale from a server that is cut off',
    shows: [
      /leads term 3.*finishes write x = 1/,
      /every valid order of the operations gives 1/,
      /S1 ──.* for read x/,
      /serves reads from local state/,
    ],
  },
];
