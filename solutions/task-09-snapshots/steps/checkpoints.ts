/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 6,
    edits: [
      {
        find: `if (lastIncludedIndex > state.commitIndex) {
    if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
    saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
    restore(state, ctx);
  }`,
        replace: `state.log = [];
  // The reply waits for this write, because the leader will count the covered entries as stored.
  saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
  restore(state, ctx);`,
      },
    ],
    shows: [/S1 has matchIndex 6 for S2, but/, /deletes entry 6/],
  },
];

export const doNothing = [
  {
    'log.lastIndex': 'return state.log.length;',
    'log.entriesFrom': 'return state.log;',
    takeSnapshot: 'return { lastIncludedIndex: state.lastApplied, lastIncludedTerm: state.currentTerm, data: null };',
    trim: 'return message;',
    onInstallSnapshot: 'return { term: state.currentTerm };',
  },
];
