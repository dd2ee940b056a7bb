/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  { step: 5, edits: [{ find: 'resetElectionTimer(ctx);', replace: '' }] },
  {
    step: 4,
    edits: [
      {
        find: 'if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;',
        replace: '',
      },
    ],
    shows: [
      /has entry 1 of term 2, and S\d doesn't/,
      /is the leader of term 3, but lacks entry 1 of term 2/,
      /last entry 2 of term 1/,
    ],
  },
  {
    step: 1,
    edits: [
      { find: 'const before = { term: state.currentTerm, vote: state.votedFor };', replace: '' },
      {
        find: 'if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();',
        replace: '',
      },
      {
        find: 'if (message.term > state.currentTerm)',
        replace: `// A higher term is a new election, with a new vote (Raft §5.1).
  if (message.term > state.currentTerm)`,
      },
      {
        find: 'function adoptTerm(',
        replace: `/** Moves to a higher term, in which this server has not voted. */
function adoptTerm(`,
      },
      { find: "state.role = 'follower';", replace: '' },
      { find: 'state.leaderId = null;', replace: '' },
    ],
  },
];

export const doNothing = [true, false].map((answer) => ({
  isUpToDate: `return ${answer};`,
  onRequestVote: `return { term: state.currentTerm, voteGranted: ${answer} };`,
}));
