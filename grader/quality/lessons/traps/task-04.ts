import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'applies every entry in its log',
    edits: [
      { find: 'state.lastApplied < state.commitIndex', replace: 'state.lastApplied < ctx.log.lastIndex(state)' },
      {
        find: 'if (index !== expectedIndex) throw new RangeError(`expected entry ${expectedIndex}, but got entry ${index}`);',
        replace: '',
      },
      { find: 'structuredClone(values.get(command.key))', replace: 'values.get(command.key)' },
    ],
    writtenInStep: 2,
    brokenInStep: 4,
    test: 'applies nothing that another leader replaces',
    shows: [/S1 applied entry 1, which is above its commitIndex/, /client ──put x──▶ S1/],
  },
];
