import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'believes every accusation',
    edits: [
      { find: 'const isConflict = keyOf(first) === keyOf(second) && first.digest !== second.digest;', replace: '' },
      { find: 'return isConflict && ctx.verify(first) && ctx.verify(second);', replace: 'return true;' },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace: `if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);
  for (const ballot of ballotsIn(message)) {`,
      },
    ],
    writtenInStep: 2,
    brokenInStep: 5,
    test: 'accuses no correct replica, whatever a liar makes up',
    shows: [/accuses S2, but S2 is a correct replica/, /S4 ──evidence/, /a message with an invalid signature/],
  },
];
