import { canonicalText, isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { Accept, Prepare } from '../messages.ts';
import { ballotText, isBelow } from '../ballots.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes, AcceptorDisk } from '../trace-types.ts';

/**
 * Checks that an acceptor persists a promise or an acceptance before it sends the reply. It reads only disks and
 * replies, so that the model checker can merge states.
 */
export const paxosDurability = defineChecker<PaxosTypes, Readonly<Record<NodeId, AcceptorDisk>>>({
  id: 'DUR',
  name: 'An acceptor persists a promise or an accepted value before it replies',
  source: 'Paxos Made Simple §2.5',
  initial: {},
  onBegin: (_disks, { disks }) => disks,
  onWritten: (disks, { node, disk }) => ({ ...disks, [node]: disk }),
  onReply(disks, { to, request, reply }, node) {
    const disk = disks[node];
    if (disk === undefined || !isRecord(reply)) return disks;
    return checkPersisted(node, to, request, reply['type'], disk) ?? disks;
  },
});

function checkPersisted(
  node: NodeId,
  to: NodeId,
  request: Prepare | Accept,
  replyType: unknown,
  disk: AcceptorDisk,
): Broken | undefined {
  const { n } = request;
  if (request.type === 'prepare' && replyType === 'promise') {
    return isBelow(disk.promised, n)
      ? durabilityViolation(
          node,
          to,
          'promised',
          `a promise for ballot ${ballotText(n)}`,
          `promised ${ballotText(disk.promised)}`,
        )
      : undefined;
  }
  if (request.type === 'accept' && replyType === 'accepted') {
    const { acceptedN, acceptedV } = disk;
    // A higher ballot on disk means that this one was written earlier, or superseded within the same write.
    const isPersisted =
      acceptedN !== null && !isBelow(acceptedN, n) && (!isEqual(acceptedN, n) || isEqual(acceptedV, request.v));
    return isPersisted
      ? undefined
      : durabilityViolation(
          node,
          to,
          isEqual(acceptedN, n) ? 'acceptedV' : 'acceptedN',
          `its acceptance of ${canonicalText(request.v)} under ballot ${ballotText(n)}`,
          acceptedN === null
            ? 'no acceptance'
            : `acceptedN ${ballotText(acceptedN)}, acceptedV ${canonicalText(acceptedV)}`,
        );
  }
  return undefined;
}

function durabilityViolation(
  node: NodeId,
  to: NodeId,
  field: keyof AcceptorDisk,
  claim: string,
  onDisk: string,
): Broken {
  return new Broken({
    summary: `${node} replied to ${to} before it had persisted ${claim}; a crash now would lose that state`,
    got: `${node}'s disk holds ${onDisk}`,
    expected: 'first the change, then ctx.persist(), then the reply',
    nodes: [node, to],
    wrong: wrong.disk(field),
  });
}
