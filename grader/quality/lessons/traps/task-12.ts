import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'adds up votes across ballots',
    edits: [
      { find: 'const votes = state.votes as Record<NodeId, Ballot>;', replace: 'const { votes } = state;' },
      { find: 'const previousVote = votes[from];', replace: '' },
      { find: 'if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return;', replace: '' },
      { find: 'votes[from] = n;', replace: 'votes[from] = JSON.stringify(v);' },
      { find: '(ballot) => ctx.compare(ballot, n) === 0', replace: '(text) => text === JSON.stringify(v)' },
    ],
    writtenInStep: 4,
    brokenInStep: 5,
    test: 'learns nothing before it is chosen',
    shows: [
      /accepted\(1.C1, "v"\)──▶ C1.*accepted\(2.C1, "v"\)──▶ C1/,
      /learns "v", but no value is chosen yet/,
      /under different ballots are counted together/,
    ],
  },
];
