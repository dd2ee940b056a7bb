import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'finds waiters by index alone',
    edits: [
      { find: '{ index, entry, result }: Applied', replace: '{ index, result }: Applied' },
      { find: 'const { term, request } of waiters', replace: 'const { request } of waiters' },
      { find: "term === entry.term ? result : { ok: false, error: 'unknown' }", replace: 'result' },
    ],
    writtenInStep: 1,
    brokenInStep: 5,
    test: 'acknowledges nothing that could still be lost',
    shows: [/replied ok to its client .* but that command is not committed/, /a waiting client gets an entry’s result/],
  },
];
