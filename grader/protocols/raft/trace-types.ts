import type { KvRequest } from '../../harness/node/kv.ts';
import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { RaftMessage } from './messages.ts';
import type { LogEntry, Index, RaftState, Term } from './state.ts';

export interface RaftTypes extends ProtocolTypes {
  readonly state: RaftStateCopy;
  readonly disk: RaftDisk;
  readonly message: RaftMessage | KvRequest;
  readonly entry: LogEntry;
}

/** A read-only copy of a server's state, as recorded in a trace. */
export type RaftStateCopy = Readonly<RaftState>;

/** The persistent fields of a server's state. */
export type RaftDisk = Pick<RaftStateCopy, 'currentTerm' | 'votedFor' | 'log' | 'lastDiscardedIndex' | 'snapshot'>;

type WithLog = Pick<RaftStateCopy, 'log' | 'lastDiscardedIndex' | 'snapshot'>;

/** Returns the last index covered by the snapshot, or 0 if there is none. */
export function snapshotIndexOf({ snapshot }: Pick<RaftStateCopy, 'snapshot'>): Index {
  return snapshot?.lastIncludedIndex ?? 0;
}

export function lastIndexOf(state: WithLog): Index {
  return state.lastDiscardedIndex + state.log.length;
}

/** Returns the entry at an index, or undefined if it does not exist or was discarded. */
export function entryOf(state: WithLog, index: Index): LogEntry | undefined {
  return state.log[index - state.lastDiscardedIndex - 1];
}

export function termOf(state: WithLog, index: Index): Term | undefined {
  if (index === 0) return 0;
  const entry = entryOf(state, index);
  if (entry) return entry.term;
  return state.snapshot?.lastIncludedIndex === index ? state.snapshot.lastIncludedTerm : undefined;
}

/**
 * Returns the first index at which two copies of a log may differ. Compares entries by identity, which copying
 * preserves. Compaction does not preserve it, so then terms are compared.
 */
export function firstDifference(before: WithLog, after: WithLog): Index {
  const wasCompacted = before.lastDiscardedIndex !== after.lastDiscardedIndex;
  const from = Math.max(before.lastDiscardedIndex, after.lastDiscardedIndex);
  const to = Math.min(lastIndexOf(before), lastIndexOf(after));
  for (let index = from + 1; index <= to; index++) {
    const old = entryOf(before, index);
    const now = entryOf(after, index);
    if (old !== now && !(wasCompacted && old?.term === now?.term)) return index;
  }
  return to + 1;
}
