/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 2,
    edits: [
      {
        find: 'await executeOnce(state, index, entry.command, ctx)',
        replace: 'await ctx.execute(state.machine, { index, command: entry.command })',
      },
      {
        find: 'state.lastApplied = index;',
        replace: `// No other handler runs between the command and this update, so lastApplied always matches the state machine.
    state.lastApplied = index;`,
      },
      { find: 'updateSession(state, entry.command, result);', replace: '' },
    ],
    shows: [/S1 appends [^#]*cas x 0→1 \(c1, request 1\).*S2 appends [^#]*cas x 0→1 \(c1, request 1\)/],
  },
  {
    step: 1,
    edits: [{ find: 'replyToWaiters(state, index, entry, result, ctx);', replace: '' }],
    shows: [/request 101 got no reply/i],
  },
];

export const doNothing = [
  { onCommitAdvanced: 'state.lastApplied = state.commitIndex;', onSteppedDown: 'state.waiting = [];' },
];
