/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 2,
    edits: [
      { find: 'if (termAt(quorumIndex) !== currentTerm) return commitIndex;', replace: '' },
      { find: '{ commitIndex, currentTerm, termAt }', replace: '{ commitIndex }' },
    ],
    shows: [
      /RequestVote\(term 5, last entry 2 of term 3\).*has entry 2 of term 2, and S5 doesn't/,
      /S5 is the leader of term 5, but lacks entry 2 of term 2/,
      /S5, the leader of term 3, appends entry 2 of term 3/,
    ],
  },
];

export const doNothing = [
  { quorumMatch: 'return 0;', nextCommitIndex: 'return view.commitIndex;' },
  { quorumMatch: 'return view.lastDurableSelf;', nextCommitIndex: 'return view.lastDurableSelf;' },
];
