/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  { step: 4, edits: [{ find: 'resetElectionTimer(ctx);', replace: '' }] },
  {
    step: 3,
    edits: [
      {
        find: 'if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;',
        replace: '',
      },
    ],
    shows: [
      /has entry 1 of term 2, and S\d doesn’t/,
      /is the leader of term 3, but lacks entry 1 of term 2/,
      /last entry 2 of term 1/,
    ],
  },
];

export const doNothing = [true, false].map((answer) => ({
  isUpToDate: `return ${answer};`,
  onRequestVote: `return { term: state.currentTerm, voteGranted: ${answer} };`,
}));
