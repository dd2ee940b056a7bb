/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 2,
    edits: [
      {
        find: "return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;",
        replace: `// A follower's commitIndex may be behind.
  return state.role === 'leader';`,
      },
    ],
    shows: [/the read would miss that entry/],
  },
];

export const doNothing = [{ canServeRead: 'return true;' }];
