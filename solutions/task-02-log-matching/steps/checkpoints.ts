/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 4,
    edits: [
      { find: 'let mustPersist = false;', replace: '' },
      { find: 'null;\n    mustPersist = true;', replace: 'null;' },
      { find: 'mustPersist = true;', replace: '' },
      {
        find: 'if (mustPersist) void ctx.persist();\n  return { term: state.currentTerm, success: true };',
        replace: 'return { term: state.currentTerm, success: true };',
      },
      { find: 'if (mustPersist) void ctx.persist();', replace: '' },
    ],
  },
  {
    step: 3,
    edits: [
      { find: 'const lastVerified = prevLogIndex + entries.length;', replace: '' },
      {
        find: 'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
        replace: '',
      },
    ],
  },
  {
    step: 2,
    edits: [
      {
        find: `const firstNew = entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term);
  if (firstNew >= 0) {
    const index = prevLogIndex + 1 + firstNew;`,
        replace: `// Step 2. The leader's entries replace everything after the previous entry.
  if (entries.length > 0) {`,
      },
      {
        find: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);',
        replace: 'ctx.log.truncateFrom(state, prevLogIndex + 1);',
      },
      { find: 'entries.slice(firstNew)', replace: 'entries' },
    ],
    shows: [
      /appends entries 2–3/,
      /S2 no longer has entry 3 of term 2/,
      /truncated from entry 3/,
      /S2 is the leader of term 3, but lacks entry 3/,
    ],
  },
  {
    step: 1,
    edits: [
      {
        find: `if (entries.length > 0) {
    ctx.log.truncateFrom(state, prevLogIndex + 1);
    ctx.log.append(state, ...entries);
  }`,
        replace: '',
      },
      { find: 'prevLogTerm, entries }', replace: 'prevLogTerm }' },
    ],
  },
];

export const doNothing = [
  { onAppendEntries: 'return { term: message.term, success: true };' },
  { onAppendEntries: 'return { term: message.term, success: false };' },
];
