import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftDisk } from '../accessors.ts';
import type { RaftReply } from '../messages.ts';
import type { RaftTypes } from '../trace-types.ts';
import { diskTracking, type Disks } from './disks.ts';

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
