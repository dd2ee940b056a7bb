import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'executes every committed command',
    edits: [
      {
        find: 'await executeOnce(state, index, entry.command, ctx)',
        replace: 'await ctx.execute(state.machine, { index, command: entry.command })',
      },
      { find: 'updateSession(state, entry.command, result);', replace: '' },
    ],
    writtenInStep: 1,
    brokenInStep: 3,
    test: 'knows a retry that comes to another leader',
    shows: [/cas x \(c1, request 1\)──▶ S1.*cas x \(c1, request 1\)──▶ S2/, /duplicate requests are not detected/],
  },
];
