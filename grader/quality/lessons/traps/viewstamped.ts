import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'joins a view change while it recovers',
    edits: [
      { find: "view > state.view && state.status !== 'recovering'", replace: 'view > state.view' },
      { find: "state.status === 'recovering' || message.view < state.view", replace: 'message.view < state.view' },
    ],
    writtenInStep: 4,
    brokenInStep: 6,
    test: 'recovers without losing what it acknowledged',
    shows: [
      /S3 crashes.*S3 no longer has operation 1/,
      /S2 is in view 1 but lacks operation 1/,
      /S3 ──PrepareOk/,
      /S3 ──DoViewChange\(view 1, log \[\]/,
      /a recovering replica takes part/,
    ],
  },
];
