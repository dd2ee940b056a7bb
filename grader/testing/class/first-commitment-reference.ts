/** The reference of `task-03-commitment` in version 0.1.0, without its comments. Later versions have other code. */
export const FIRST_COMMITMENT_REFERENCE = `import type { CommitView, Index, QuorumView } from '#harness';

export function quorumMatch(view: QuorumView): Index {
  const { self, voters, matchIndex, lastDurableSelf } = view;
  const held = voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)));
  held.sort((a, b) => b - a);
  const majority = Math.floor(voters.length / 2) + 1;
  return held[majority - 1] ?? 0;
}

export function nextCommitIndex(view: CommitView): Index {
  const { commitIndex, currentTerm, termAt } = view;
  const candidate = quorumMatch(view);
  return candidate > commitIndex && termAt(candidate) === currentTerm ? candidate : commitIndex;
}
`;
