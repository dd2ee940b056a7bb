import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'checks and records tokens only for writes',
    edits: [
      {
        find: `if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };
          raiseFence(state, request, ctx);
          return { ok: true, value:`,
        replace: 'return { ok: true, value:',
      },
    ],
    writtenInStep: 4,
    brokenInStep: 5,
    test: 'loses no update when a holder pauses',
    shows: [
      /C2 ──read a with token/,
      /C2 with token \d+ overwrites the increment of C1/,
      /C1 ──write a = 1 with token 2──▶ S4.* C2 ──write a = 1 with token 7──▶ S4/,
      /accepts a stale token/,
    ],
  },
];
