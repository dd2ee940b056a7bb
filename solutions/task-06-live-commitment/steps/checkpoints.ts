/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 4,
    edits: [
      { find: '{ index, entry, result }: Applied', replace: '{ index, result }: Applied' },
      { find: 'const { term, request } of waiters', replace: 'const { request } of waiters' },
      {
        find: "ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);",
        replace: 'ctx.reply(result, request);',
      },
    ],
    shows: [/replied ok to its client .* but that command is not committed/],
  },
  {
    step: 2,
    edits: [{ find: 'await commandHandled;\n  advanceCommit(state, ctx, parts);', replace: 'await commandHandled;' }],
  },
];

export const doNothing = [{ onApplied: 'state.waiting = [];', onSteppedDown: 'state.waiting = [];' }];
