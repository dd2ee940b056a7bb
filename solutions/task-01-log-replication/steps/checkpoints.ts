/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 5,
    edits: [
      {
        find: `if (reply.term > state.currentTerm) {
    state.currentTerm = reply.term;
    state.votedFor = null;
    state.role = 'follower';
    void ctx.persist();
    return;
  }`,
        replace: '',
      },
      { find: "if (state.role !== 'leader' || request.term !== state.currentTerm) return;", replace: '' },
      { find: 'const matchIndex = state.matchIndex[from] ?? 0;', replace: '' },
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace: `// The follower confirms only this request. The log may have grown since, and counting the newer entries could
    // commit an entry that no majority stores (Raft §5.3).
    state.matchIndex[from] = request.prevLogIndex + request.entries.length;`,
      },
      { find: 'Math.max(nextIndex, state.matchIndex[from] + 1)', replace: 'state.matchIndex[from] + 1' },
      {
        find: 'else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: 'else {',
      },
      {
        find: 'state.nextIndex[from] = nextIndex - 1;',
        replace: `// The follower rejected the guess, so retry from one entry earlier (Raft §5.3).
    state.nextIndex[from] = nextIndex - 1;`,
      },
    ],
  },
  {
    step: 4,
    edits: [
      { find: 'void ctx.persist();', replace: '' },
      {
        find: 'for (const peer of ctx.peers)',
        replace: `// Send the entry now, so that the client doesn't wait for the next heartbeat.
  for (const peer of ctx.peers)`,
      },
      { find: '{ from, request, reply }', replace: '{ from, reply }' },
      {
        find: 'state.matchIndex[from] = request.prevLogIndex + request.entries.length;',
        replace: `// For now, assume that the follower has the whole log.
    state.matchIndex[from] = ctx.log.lastIndex(state);`,
      },
    ],
    shows: [/success from S2/, /S1 has matchIndex 3 for S2, but S2 has persisted S1.s log only up to entry 2/],
  },
];

export const doNothing = [
  {
    makeAppendEntries:
      "return { type: 'AppendEntries', term: state.currentTerm, leaderId: ctx.id, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };",
  },
];
