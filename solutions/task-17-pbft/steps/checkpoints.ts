/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 5,
    edits: [
      {
        find: 'if (!slot.isPrepared && votersFor(slot.prepares, digest).length >= state.config.quorum - 1) {',
        replace: `// The pre-prepare is the primary's vote, so add 1 (§4.2).
  if (!slot.isPrepared && votersFor(slot.prepares, digest).length + 1 > state.config.n / 2) {`,
      },
      {
        find: 'if (accepted === null || !isPrepared || votersFor(commits, accepted.digest).length < state.config.quorum) return;',
        replace: `// A request is committed once this replica has prepared it and has a quorum of matching commits (§4.2).
    if (accepted === null || !isPrepared || votersFor(commits, accepted.digest).length <= state.config.n / 2) return;`,
      },
      {
        find: 'if (replica === ctx.primaryOf(view)) return;',
        replace: `// The pre-prepare is already the primary's vote, so its prepare must not count too (§4.2).
  if (replica === ctx.primaryOf(view)) return;`,
      },
    ],
    shows: [/S\d prepared \w+ for sequence number \d of view 0, but S\d prepared/, /A quorum is 5/],
  },
  {
    step: 3,
    edits: [
      {
        find: `const last = lastReply(state, message.client);
  if (last && message.timestamp <= last.timestamp) {
    if (message.timestamp === last.timestamp) ctx.send(message.client, last);
    return;
  }`,
        replace: '',
      },
      {
        find: 'function advance(',
        replace: '/** Multicasts a commit if the slot has just become prepared. */\nfunction advance(',
      },
      { find: 'executeInOrder(state, ctx);', replace: '' },
    ],
  },
  {
    step: 2,
    edits: [
      { find: 'if (ctx.peers.length === 0) advance(state, slotOf(state, prePrepare), ctx);', replace: '' },
      { find: 'ctx.send(peer, prepare);\n  advance(state, slot, ctx);', replace: 'ctx.send(peer, prepare);' },
    ],
  },
];

export const doNothing = [{ onRequest: 'state.seq++;', onReply: 'return { result: message.result };' }];
