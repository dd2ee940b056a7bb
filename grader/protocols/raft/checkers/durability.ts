import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  RequestVoteReply,
  RaftReply,
} from '../messages.ts';
import { snapshotIndexOf, lastIndexOf, termOf, type RaftDisk, type RaftTypes } from '../trace-types.ts';
import { diskTracking, type Disks } from './disks.ts';

type TermAndVote = Pick<RaftDisk, 'currentTerm' | 'votedFor'>;

interface Memory {
  readonly disks: Disks;
  /** What each server has in memory, which shows whether a missing value was set too late or not at all. */
  readonly current: Readonly<Record<NodeId, TermAndVote>>;
}

/** A fact that a reply relies on (`claim`), and what the disk holds instead. */
interface Unpersisted {
  readonly claim: string;
  readonly onDisk: string;
  /** The first field that is not on the disk as claimed. */
  readonly field: keyof RaftDisk;
  readonly fields?: readonly (keyof TermAndVote)[];
}

/** Checks that a server persists a vote, appended entries or an installed snapshot before it sends the reply. */
export const durability = defineChecker<RaftTypes, Memory>({
  id: 'DUR',
  name: 'Persistent state is on disk before a reply is sent',
  source: 'Raft §5.1, Fig. 2 (persistent state)',
  allowsStateMerging: false,
  initial: { disks: {}, current: {} },
  onBegin: (_memory, { disks }) => ({
    disks,
    current: Object.fromEntries(Object.entries(disks).map(([node, disk]) => [node, termAndVoteOf(disk)])),
  }),
  onWritten: ({ disks, current }, { node, disk }) => ({ disks: { ...disks, [node]: disk }, current }),
  onStep: (memory, { node, after }) => withCurrent(memory, node, after),
  onCrash: (memory, { node }) => withCurrent(memory, node, memory.disks[node]),
  onReply(memory, { to, request, reply }, node) {
    const disk = memory.disks[node];
    const missing = disk && findUnpersisted(request, reply, disk);
    if (!missing) return memory;
    const { claim, onDisk, fields = [] } = missing;
    const current = memory.current[node] ?? disk;
    const changes = fields
      .filter((field) => current[field] !== disk[field])
      .map((field) => `${field} changed to ${current[field]}`);
    const since = changes.length > 0 ? `; after that state was saved, ${changes.join(' and ')}` : '';
    return new Broken({
      summary: `${node} replied to ${to} before it had persisted ${claim}; a crash now would lose that state`,
      got: `${node}'s disk holds ${onDisk}${since}`,
      expected: 'first the change, then ctx.persist(), then the reply',
      nodes: [node, to],
      wrong: wrong.disk(missing.field),
    });
  },
});

function termAndVoteOf({ currentTerm, votedFor }: TermAndVote): TermAndVote {
  return { currentTerm, votedFor };
}

function withCurrent(memory: Memory, node: NodeId, state: TermAndVote | undefined): Memory {
  const known = memory.current[node];
  if (!known || !state || (known.currentTerm === state.currentTerm && known.votedFor === state.votedFor)) return memory;
  return { disks: memory.disks, current: { ...memory.current, [node]: termAndVoteOf(state) } };
}

function findUnpersisted(request: RaftTypes['message'], reply: unknown, disk: RaftDisk): Unpersisted | undefined {
  if (request.type === 'RequestVote') {
    if (request.preVote || !(reply as RequestVoteReply).voteGranted) return undefined;
    if (disk.currentTerm === request.term && disk.votedFor === request.candidateId) return undefined;
    // A newer term on disk supersedes this vote.
    if (disk.currentTerm > request.term) return undefined;
    return {
      claim: `its vote for ${request.candidateId} in term ${request.term}`,
      onDisk: `term ${disk.currentTerm}, vote ${disk.votedFor ?? 'none'}`,
      field: disk.currentTerm < request.term ? 'currentTerm' : 'votedFor',
      fields: ['currentTerm', 'votedFor'],
    };
  }
  if (request.type === 'AppendEntries' && (reply as AppendEntriesReply).success)
    return findUnpersistedEntries(request, disk);
  if (request.type === 'InstallSnapshot') return findUnpersistedSnapshot(request, reply as InstallSnapshotReply, disk);
  return undefined;
}

/** A reply in the leader's term acknowledges all entries through lastIncludedIndex, so they must be on disk. */
function findUnpersistedSnapshot(
  request: InstallSnapshot,
  reply: InstallSnapshotReply,
  disk: RaftDisk,
): Unpersisted | undefined {
  // A reply acknowledges nothing if the chunk is not the last, or if it requests another chunk.
  if (reply.term !== request.term || !request.done || reply.nextOffset !== undefined || disk.currentTerm > request.term)
    return undefined;
  const { lastIncludedIndex } = request;
  const persistedThrough = Math.max(snapshotIndexOf(disk), lastIndexOf(disk));
  if (persistedThrough >= lastIncludedIndex && disk.currentTerm === request.term) return undefined;
  return {
    claim: [
      ...(persistedThrough < lastIncludedIndex ? [`the entries up to ${lastIncludedIndex}`] : []),
      ...(disk.currentTerm < request.term ? [`term ${request.term}`] : []),
    ].join(' and '),
    onDisk: `entries up to ${persistedThrough}, currentTerm ${disk.currentTerm}`,
    field: persistedThrough < lastIncludedIndex ? 'snapshot' : 'currentTerm',
    fields: ['currentTerm'],
  };
}

function findUnpersistedEntries(request: AppendEntries, disk: RaftDisk): Unpersisted | undefined {
  if (disk.currentTerm < request.term) {
    return {
      claim: `term ${request.term}`,
      onDisk: `currentTerm ${disk.currentTerm}`,
      field: 'currentTerm',
      fields: ['currentTerm'],
    };
  }
  // An async handler may reply after a newer leader has overwritten the entries.
  if (disk.currentTerm > request.term) return undefined;
  for (const [i, entry] of request.entries.entries()) {
    const index = request.prevLogIndex + 1 + i;
    if (index <= snapshotIndexOf(disk) || termOf(disk, index) === entry.term) continue;
    const onDisk = termOf(disk, index);
    return {
      claim: `entry ${index} of term ${entry.term}`,
      onDisk: onDisk === undefined ? `no entry ${index}` : `entry ${index} of term ${onDisk}`,
      field: 'log',
    };
  }
  return undefined;
}

/** Checks two cases that `DUR` allows: a rejection in an unwritten term, and a candidate's unwritten vote for itself. */
export const termDurability = defineChecker<RaftTypes, Disks>({
  id: 'TERM-DUR',
  name: 'The term and the vote are persisted before a message relies on them',
  source: 'Raft §5.1, §5.2, Fig. 2 (persistent state)',
  allowsStateMerging: false,
  ...diskTracking,
  onReply(disks, { to, request, reply }, node) {
    const disk = disks[node];
    if (!disk || !('term' in request) || (request.type === 'RequestVote' && request.preVote)) return disks;
    const hasAdopted = (reply as RaftReply | null)?.term === request.term;
    return hasAdopted && disk.currentTerm < request.term
      ? violation(node, disk, request.term, `replied to ${to} in term ${request.term} before that term was on its disk`)
      : disks;
  },
  onSend(disks, { message }, node) {
    const disk = disks[node];
    if (!disk || message.type !== 'RequestVote' || message.preVote || disk.currentTerm > message.term) return disks;
    return disk.currentTerm === message.term && disk.votedFor === node
      ? disks
      : violation(
          node,
          disk,
          message.term,
          `asked for votes in term ${message.term} before its own vote was on its disk`,
        );
  },
});

function violation(node: NodeId, disk: RaftDisk, term: number, action: string): Broken {
  return new Broken({
    summary: `${node} ${action}`,
    got: `${node}'s disk holds term ${disk.currentTerm}, vote ${disk.votedFor ?? 'none'}`,
    expected: 'ctx.persist() after the change and before the message',
    nodes: [node],
    wrong: wrong.disk(disk.currentTerm < term ? 'currentTerm' : 'votedFor'),
  });
}
