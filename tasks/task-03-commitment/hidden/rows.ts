import { lookup, type Row } from '#harness/suite';
import type { CommitView, Index, QuorumView, Term } from '#tasks/task-03-commitment';

/** Builds a view from the leader's last durable index, followed by each peer's matchIndex. */
export function quorumView(leaderIndex: Index, ...peers: readonly Index[]): QuorumView {
  const names = peers.map((_, i) => `S${i + 2}`);
  return {
    self: 'S1',
    voters: ['S1', ...names],
    matchIndex: Object.fromEntries(names.map((name, i) => [name, peers[i] ?? 0])),
    lastDurableSelf: leaderIndex,
  };
}

/** Given each server's last stored index, the leader's first, quorumMatch must return `returns`. */
export function majorityRow(indices: readonly [Index, ...Index[]], returns: Index, because: string): Row {
  return {
    name: `last stored index on each server, leader first: ${indices.join(', ')}`,
    tags: ['quorum-match'],
    inputs: { held: indices },
    calls: [{ call: 'quorumMatch', with: quorumView(...indices), ...(returns > 1000 && { hasLargeInput: true }) }],
    returns,
    because,
  };
}

interface CommitCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly leader: {
    /** Terms of the leader's entries, entry 1 first. */
    readonly log: readonly Term[];
    readonly currentTerm: Term;
    readonly commitIndex: Index;
    readonly quorum: QuorumView;
  };
  readonly returns: Index;
}

/** Given what the leader knows, nextCommitIndex must return `returns`. */
export function commitRow({ leader: { log, currentTerm, commitIndex, quorum }, ...row }: CommitCase): Row {
  const view: CommitView = { ...quorum, currentTerm, commitIndex, termAt: lookup([0, ...log]) };
  return { ...row, calls: [{ call: 'nextCommitIndex', with: view }] };
}

/** Every three-entry log that a leader of term 4 can have, up to renumbering of the earlier terms. */
const smallLogs = [
  [2, 2, 2],
  [1, 2, 2],
  [1, 1, 2],
  [1, 2, 3],
  [2, 2, 4],
  [1, 2, 4],
  [2, 4, 4],
  [4, 4, 4],
] as const;

/** Each small log with every combination of a majority index and a lower commitIndex. */
export const smallLeaders = smallLogs.flatMap((log) =>
  [1, 2, 3].flatMap((index) =>
    [0, 1, 2].slice(0, index).map((commitIndex) => ({ log, index, commitIndex, term: log[index - 1] })),
  ),
);

export function smallRow({ log, index, commitIndex, term }: (typeof smallLeaders)[number]): Row {
  const isCurrent = term === 4;
  return commitRow({
    name: `log terms ${log.join(', ')}; commitIndex ${commitIndex}; three of five servers hold entry ${index}`,
    leader: { log, currentTerm: 4, commitIndex, quorum: quorumView(3, index, index, 0, 0) },
    returns: isCurrent ? index : commitIndex,
    because: isCurrent
      ? `Entry ${index} is from the current term and on a majority. Committing it also commits all earlier entries.`
      : `Entry ${index} is from an earlier term, so it can't be committed by counting replicas.`,
  });
}
