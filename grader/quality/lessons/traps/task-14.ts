import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'proposes only in the reported slots',
    edits: [
      {
        find: "proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });",
        replace: 'const vote = highestVotes.get(slot);\n    if (vote) proposals.push({ slot, v: vote.v });',
      },
    ],
    writtenInStep: 4,
    brokenInStep: 7,
    test: 'settles what a dead leader has left open',
    shows: [/For slot 2 .* sent no accept.* learned one for slot 3/, /S2 lastApplied = 1/, /an empty slot stays open/],
  },
];
