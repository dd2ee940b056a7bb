import type { NodeId } from '../../../harness/node/node.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  RequestVoteReply,
} from '../messages.ts';
import { snapshotIndexOf, lastIndexOf, termOf, type RaftDisk } from '../accessors.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { RaftTypes } from '../trace-types.ts';
import { diskTracking, type Disks } from './disks.ts';

/** Checks that a server persists a vote, appended entries or an installed snapshot before it sends the reply. */
export const durability = defineChecker<RaftTypes, Disks>({
  id: 'DUR',
  name: 'Persistent state is on disk before a reply is sent',
  source: 'Raft §5.1, Fig. 2 (persistent state)',
  allowsStateMerging: false,
  ...diskTracking,
  onReply(disks, { to, request, reply }, node) {
    const disk = disks[node];
    return (disk && checkReplyPersisted(node, to, request, reply, disk)) ?? disks;
  },
});

function checkReplyPersisted(
  node: NodeId,
  to: NodeId,
  request: RaftTypes['message'],
  reply: unknown,
  disk: RaftDisk,
): Broken | undefined {
  if (request.type === 'RequestVote') {
    if (request.preVote || !(reply as RequestVoteReply).voteGranted) return undefined;
    if (disk.currentTerm === request.term && disk.votedFor === request.candidateId) return undefined;
    // A newer term on disk supersedes this vote.
    if (disk.currentTerm > request.term) return undefined;
    return durabilityViolation(
      node,
      to,
      `its vote for ${request.candidateId} in term ${request.term}`,
      `term ${disk.currentTerm}, vote ${disk.votedFor ?? 'none'}`,
    );
  }
  if (request.type === 'AppendEntries' && (reply as AppendEntriesReply).success)
    return checkEntriesPersisted(node, to, request, disk);
  if (request.type === 'InstallSnapshot')
    return checkSnapshotPersisted(node, to, request, reply as InstallSnapshotReply, disk);
  return undefined;
}

/** A reply in the leader's term acknowledges all entries through lastIncludedIndex, so they must be on disk. */
function checkSnapshotPersisted(
  node: NodeId,
  to: NodeId,
  request: InstallSnapshot,
  reply: InstallSnapshotReply,
  disk: RaftDisk,
): Broken | undefined {
  // A reply acknowledges nothing if the chunk is not the last, or if it requests another chunk.
  if (reply.term !== request.term || !request.done || reply.nextOffset !== undefined || disk.currentTerm > request.term)
    return undefined;
  const { lastIncludedIndex } = request;
  const persistedThrough = Math.max(snapshotIndexOf(disk), lastIndexOf(disk));
  if (persistedThrough >= lastIncludedIndex && disk.currentTerm === request.term) return undefined;
  return durabilityViolation(
    node,
    to,
    `the entries up to ${lastIncludedIndex} and term ${request.term}`,
    `entries up to ${persistedThrough}, currentTerm ${disk.currentTerm}`,
  );
}

function checkEntriesPersisted(node: NodeId, to: NodeId, request: AppendEntries, disk: RaftDisk): Broken | undefined {
  if (disk.currentTerm < request.term) {
    return durabilityViolation(node, to, `term ${request.term}`, `currentTerm ${disk.currentTerm}`);
  }
  // An async handler may reply after a newer leader has overwritten the entries.
  if (disk.currentTerm > request.term) return undefined;
  for (const [i, entry] of request.entries.entries()) {
    const index = request.prevLogIndex + 1 + i;
    if (index <= snapshotIndexOf(disk) || termOf(disk, index) === entry.term) continue;
    const onDisk = termOf(disk, index);
    return durabilityViolation(
      node,
      to,
      `entry ${index} of term ${entry.term}`,
      onDisk === undefined ? `no entry ${index}` : `entry ${index} of term ${onDisk}`,
    );
  }
  return undefined;
}

function durabilityViolation(node: NodeId, to: NodeId, claim: string, onDisk: string): Broken {
  return new Broken({
    summary: `${node} replied to ${to} before it had persisted ${claim}; a crash now would lose that state`,
    got: `${node}'s disk holds ${onDisk}`,
    expected: `ctx.persist() before the reply`,
    nodes: [node, to],
  });
}
