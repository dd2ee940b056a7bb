/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 4,
    edits: [
      { find: 'lastApplied: Index;', replace: '' },
      { find: ', lastApplied: 0', replace: '' },
      { find: '{ index, command }:', replace: '{ command }:' },
      { find: 'const expectedIndex = store.lastApplied + 1;', replace: '' },
      {
        find: 'if (index !== expectedIndex) throw new RangeError(`expected entry ${expectedIndex}, but got entry ${index}`);',
        replace: '',
      },
      { find: 'store.lastApplied = index;', replace: '' },
      {
        find: 'return values.has(command.key) ? { ok: true, value: structuredClone(values.get(command.key)) } : OK;',
        replace: `// A missing key reads as null, which is the value in OK.
      return values.has(command.key) ? { ok: true, value: values.get(command.key) } : OK;`,
      },
    ],
  },
  {
    step: 3,
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: `// For now, apply every entry in the log.
  while (state.lastApplied < ctx.log.lastIndex(state)) {`,
      },
      {
        find: 'if (!entry) return;',
        replace: `// Only for the type checker: the log has this entry.
    if (!entry) return;`,
      },
    ],
    shows: [/S1 applied entry 1, which is above its commitIndex/, /A client asks S1 to put x/],
  },
];

export const doNothing = [
  {
    newMachine: 'return {};',
    applyCommand: 'return { ok: true, value: null };',
    digest: "return '';",
    applyCommitted: 'state.lastApplied = state.commitIndex;',
  },
];
