import { isEqual } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { Subject } from '../../../harness/trace/subject.ts';
import { wrong, type WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { entryOf, snapshotIndexOf, type RaftDisk } from '../trace-types.ts';
import type { Index, Term } from '../state.ts';

/** Follows one entry through the servers' logs. A snapshot may replace it. */
export function entrySubject(index: Index, term: Term | undefined): Subject {
  const subject: Subject<RaftDisk> = {
    name: `entry ${index} of term ${term ?? '?'}`,
    read: (state) => (term !== undefined && entryOf(state, index)?.term === term) || undefined,
    mayDiscard: (state) => snapshotIndexOf(state) >= index,
  };
  return subject;
}

/** Follows whatever entry the nodes have at an index. */
export function indexSubject(index: Index, nodes: readonly NodeId[]): Subject {
  const subject: Subject<RaftDisk> = { nodes, read: (state) => entryOf(state, index) };
  return subject;
}

/** Follows the entries with a command, which a retry appends again. */
export function commandSubject(command: unknown): Subject {
  const subject: Subject<RaftDisk> = {
    read: ({ log }) => log.filter((entry) => isEqual(entry.command, command)).length || undefined,
  };
  return subject;
}

/** Follows the last entry that a node had before it led `term`, by which the voters judged its log. */
export function lastEntrySubject(node: NodeId, term: Term): Subject {
  const subject: Subject<RaftDisk> = { nodes: [node], read: ({ log }) => log.findLast((entry) => entry.term < term) };
  return subject;
}

/** The fact that a log has a wrong entry at `index`, or lacks one. */
export function wrongEntry(state: RaftDisk, index: Index, ...fields: readonly string[]): WrongFact {
  return wrong.state('log', index - state.lastDiscardedIndex - 1, ...fields);
}
