import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'takes a majority for a quorum',
    edits: [
      { find: '.length >= state.config.quorum - 1', replace: '.length + 1 > state.config.n / 2' },
      { find: '.length < state.config.quorum', replace: '.length <= state.config.n / 2' },
    ],
    writtenInStep: 3,
    brokenInStep: 6,
    test: 'agrees, whatever the primary tells whom',
    shows: [
      /S\d prepared \w+ for sequence number \d of view 0, but S\d prepared/,
      /7 servers/,
      /too few different backups/,
    ],
  },
];
