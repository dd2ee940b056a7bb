import type { NodeId } from '../../../harness/node/node.ts';
import type { Index, Term } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import type { StepEvent } from '../../../harness/trace/typed-events.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

/** A pending read: the commit index that it must cover, and the leader and term that committed it. */
interface PendingRead {
  readonly index: Index;
  readonly by: NodeId;
  readonly inTerm: Term;
}

interface CheckerState {
  /** For each term, its leader's highest commit index. */
  readonly committed: Readonly<Record<Term, { readonly index: Index; readonly by: NodeId }>>;
  /** Each server's pending reads, oldest first. */
  readonly reads: Readonly<Record<NodeId, readonly PendingRead[]>>;
}

/**
 * Checks that a read index covers everything committed in the leader's term or earlier when the read arrived. Later
 * terms are excluded: confirming leadership is a separate step of the read (Raft thesis §6.4).
 */
export const readIndex = defineChecker<RaftTypes, CheckerState>({
  id: 'READ-INDEX',
  name: 'A read sees every entry that was committed before the read began',
  source: 'Raft §8, thesis §6.4',
  initial: { committed: {}, reads: {} },
  onCrash: (memory, { node }) => withReads(memory, node, []),
  onStep,
  onClientReply(memory, { request, reply }, node) {
    if (!isRead(request)) return memory;
    const [read, ...others] = memory.reads[node] ?? [];
    const { ok, readIndex: returnedIndex } = (reply ?? {}) as { readonly ok?: unknown; readonly readIndex?: unknown };
    if (read && ok === true && typeof returnedIndex === 'number' && returnedIndex < read.index)
      return staleReadViolation(node, returnedIndex, read);
    return withReads(memory, node, others);
  },
});

function onStep(memory: CheckerState, { node, event, before, after }: StepEvent<RaftTypes>): CheckerState {
  const isReadRequest = event.kind === 'client' && isRead(event.message);
  const updated = isReadRequest
    ? withReads(memory, node, [
        ...(memory.reads[node] ?? []),
        highestCommit(memory, node, after.role === 'leader' ? after.currentTerm : 0),
      ])
    : memory;
  if (after.role !== 'leader' || after.commitIndex <= before.commitIndex) return updated;
  return {
    ...updated,
    committed: { ...updated.committed, [after.currentTerm]: { index: after.commitIndex, by: node } },
  };
}

/** Returns the highest commit by a leader of `term` or an earlier term. */
function highestCommit({ committed }: CheckerState, node: NodeId, term: Term): PendingRead {
  let read: PendingRead = { index: 0, by: node, inTerm: 0 };
  for (const [key, { index, by }] of Object.entries(committed)) {
    if (Number(key) <= term && index > read.index) read = { index, by, inTerm: Number(key) };
  }
  return read;
}

/** Sets a server's pending reads, removing its key if there are none. */
function withReads(memory: CheckerState, node: NodeId, pending: readonly PendingRead[]): CheckerState {
  if (pending.length === 0 && !(node in memory.reads)) return memory;
  const { [node]: _before, ...others } = memory.reads;
  return { ...memory, reads: pending.length === 0 ? others : { ...others, [node]: pending } };
}

function staleReadViolation(node: NodeId, returnedIndex: Index, { index, by, inTerm }: PendingRead): Broken {
  return new Broken({
    summary: `${node} gave a client read index ${returnedIndex}, but ${by} had committed entry ${index} in term ${inTerm} before the client asked: the read would miss that entry`,
    got: `read index ${returnedIndex}`,
    expected: `${index} or more, or no read index yet`,
    nodes: by === node ? [node] : [by, node],
    wrong: { ...wrong.action('reply', { ok: true, readIndex: returnedIndex }), node },
  });
}

function isRead(message: unknown): boolean {
  return typeof message === 'object' && message !== null && 'read' in message;
}
