import { isRecord } from '../../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import type { Accept, Prepare } from '../messages.ts';
import { ballotText, isBelow, orderOf } from '../ballots.ts';
import type { Ballot } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes, AcceptorDisk } from '../trace-types.ts';

interface CheckerState {
  /** For each acceptor, the highest ballot for which it has sent a promise or an acceptance. Survives restarts. */
  readonly sentPromises: Readonly<Record<NodeId, Ballot>>;
  /** For each acceptor, the accepted ballot on its disk. */
  readonly accepted: Readonly<Record<NodeId, Ballot | null>>;
}

/**
 * Checks that after sending a promise, an acceptor never writes a lower promised or newly accepted ballot to disk.
 * Reply order is not checked, because an earlier write may be acknowledged later. Answering a lower prepare is allowed
 * if the stored promise does not decrease.
 */
export const promiseKept = defineChecker<PaxosTypes, CheckerState>({
  id: 'PROMISE-MONO',
  name: 'An acceptor keeps its promises',
  source: 'Paxos Made Simple §2.2 (P1a)',
  initial: { sentPromises: {}, accepted: {} },
  onBegin: (memory, { disks }) => ({
    ...memory,
    accepted: Object.fromEntries(Object.entries(disks).map(([node, disk]) => [node, disk.acceptedN])),
  }),
  onWritten: (memory, { node, disk }) => (isClient(node) ? memory : checkWrite(memory, node, disk)),
  onReply(memory, { request, reply }, node) {
    const n = ballotPromisedBy(request, reply);
    const highestSent = memory.sentPromises[node];
    return n === undefined || (highestSent !== undefined && orderOf(n, highestSent) <= 0)
      ? memory
      : { ...memory, sentPromises: { ...memory.sentPromises, [node]: n } };
  },
});

/** Returns the ballot that a promise or an `accepted` reply binds the acceptor to. */
function ballotPromisedBy(request: Prepare | Accept, reply: unknown): Ballot | undefined {
  const type = isRecord(reply) ? reply['type'] : undefined;
  if (request.type === 'prepare' && type === 'promise') return request.n;
  return request.type === 'accept' && type === 'accepted' ? request.n : undefined;
}

function checkWrite(memory: CheckerState, node: NodeId, { promised, acceptedN }: AcceptorDisk): CheckerState | Broken {
  const highestSent = memory.sentPromises[node];
  const before = memory.accepted[node] ?? null;
  const isNew = acceptedN !== null && (before === null || orderOf(acceptedN, before) !== 0);
  if (highestSent !== undefined && isBelow(promised, highestSent)) {
    return new Broken({
      summary: `${node} has promised or accepted ballot ${ballotText(highestSent)}, but the promise on its disk is lower: ${ballotText(promised)}`,
      got: `promised ${ballotText(promised)}`,
      expected: `${ballotText(highestSent)} or higher`,
      nodes: [node],
      wrong: wrong.disk('promised'),
    });
  }
  if (highestSent !== undefined && isNew && isBelow(acceptedN, highestSent)) {
    return new Broken({
      summary: `${node} accepts ballot ${ballotText(acceptedN)}, though it has promised ballot ${ballotText(highestSent)}`,
      got: `accepted ballot ${ballotText(acceptedN)}`,
      expected: `a rejection of every ballot below ${ballotText(highestSent)}`,
      nodes: [node],
      wrong: wrong.state('acceptedN'),
    });
  }
  return isNew ? { ...memory, accepted: { ...memory.accepted, [node]: acceptedN } } : memory;
}
