// The log keeps the last few entries that the snapshot covers, for followers that are slightly behind.
// Trimming and sending both depend on the first index whose term is still known.
import { snapshotThreshold } from '#harness';
import type {
  Answer,
  AppendEntries,
  Index,
  InstallSnapshot,
  InstallSnapshotReply,
  LogEntry,
  NodeId,
  Plain,
  RaftContext,
  RaftState,
  Snapshot,
  Term,
} from '#harness';

const TRAILING_ENTRIES = 2;

const positionOf = (state: RaftState, index: Index): number => index - state.lastDiscardedIndex - 1;
const snapshotEnd = (state: RaftState): Index => state.snapshot?.lastIncludedIndex ?? 0;

export const log = {
  lastIndex(state: RaftState): Index {
    return state.lastDiscardedIndex + state.log.length;
  },
  termAt(state: RaftState, index: Index): Term | undefined {
    if (index > state.lastDiscardedIndex) return state.log[positionOf(state, index)]?.term;
    if (index === 0 && state.lastDiscardedIndex === 0) return 0;
    return index === snapshotEnd(state) ? state.snapshot?.lastIncludedTerm : undefined;
  },
  entriesFrom(state: RaftState, index: Index): LogEntry[] {
    return index > state.lastDiscardedIndex ? state.log.slice(positionOf(state, index)) : [];
  },
  append(state: RaftState, ...entries: readonly LogEntry[]): void {
    state.log.push(...entries);
  },
  truncateFrom(state: RaftState, index: Index): void {
    state.log = state.log.slice(0, positionOf(state, index));
  },
};

function firstKnownIndex(state: RaftState): Index {
  const cut = state.lastDiscardedIndex;
  return log.termAt(state, cut) === undefined ? cut + 1 : cut;
}

function save(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
  const cut = Math.max(state.lastDiscardedIndex, snapshot.lastIncludedIndex - TRAILING_ENTRIES);
  state.log = log.entriesFrom(state, cut + 1);
  state.lastDiscardedIndex = cut;
  state.snapshot = snapshot;
  void ctx.persist();
}

function observeTerm(state: RaftState, term: Term, ctx: RaftContext): void {
  if (term <= state.currentTerm) return;
  state.currentTerm = term;
  state.votedFor = null;
  state.leaderId = null;
  state.role = 'follower';
  void ctx.persist();
}

export function takeSnapshot(state: RaftState): Snapshot {
  const lastIncludedIndex = state.lastApplied;
  const data = structuredClone({ machine: state.machine, sessions: state.sessions }) as Plain;
  return { lastIncludedIndex, lastIncludedTerm: log.termAt(state, state.lastApplied) ?? 0, data };
}

export function restore(state: RaftState): void {
  if (state.snapshot === null) return;
  const image = structuredClone(state.snapshot.data) as unknown as Pick<RaftState, 'machine' | 'sessions'>;
  state.machine = image.machine;
  state.sessions = image.sessions;
  state.lastApplied = state.snapshot.lastIncludedIndex;
  state.commitIndex = Math.max(state.commitIndex, state.lastApplied);
}

export function compact(state: RaftState, ctx: RaftContext): void {
  if (state.lastApplied - snapshotEnd(state) >= snapshotThreshold) save(state, takeSnapshot(state), ctx);
}

export function trim(state: RaftState, message: AppendEntries): AppendEntries {
  const prevLogIndex = firstKnownIndex(state);
  if (message.prevLogIndex >= prevLogIndex) return message;
  const entries = message.entries.slice(prevLogIndex - message.prevLogIndex);
  return { ...message, prevLogIndex, prevLogTerm: log.termAt(state, prevLogIndex) ?? 0, entries };
}

export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
  if (state.snapshot === null || (state.nextIndex[peer] ?? 1) > firstKnownIndex(state)) return undefined;
  return {
    type: 'InstallSnapshot',
    term: state.currentTerm,
    leaderId: ctx.id,
    ...state.snapshot,
    offset: 0,
    done: true,
  };
}

export function onInstallSnapshotReply(
  state: RaftState,
  { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
  ctx: RaftContext,
): void {
  observeTerm(state, reply.term, ctx);
  if (state.role !== 'leader' || request.term !== state.currentTerm) return;
  const matched = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
  state.matchIndex[from] = matched;
  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, matched + 1);
}

export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
  if (message.term < state.currentTerm) return { term: state.currentTerm };
  observeTerm(state, message.term, ctx);
  state.role = 'follower';
  state.leaderId = message.leaderId;

  const { lastIncludedIndex, lastIncludedTerm, data } = message;
  if (lastIncludedIndex > state.commitIndex) {
    if (log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) {
      state.log = [];
      state.lastDiscardedIndex = lastIncludedIndex;
    }
    save(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
    restore(state);
  }
  return { term: state.currentTerm };
}
