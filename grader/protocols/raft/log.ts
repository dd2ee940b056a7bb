import { countCopy } from '../../harness/cluster/step-limits.ts';
import type { Index, LogEntry, RaftState, Term } from './state.ts';

/**
 * The log accessors, available as `ctx.log`. Indices start at 1, as in the paper, and are unaffected by compaction.
 * Task 9 reimplements the accessors for a compacted log.
 */
export interface LogAccess {
  /** Index of the last entry; 0 when the log is empty. */
  lastIndex(state: RaftState): Index;
  /** Term of the entry at `index`; 0 at index 0; undefined if the entry does not exist or was discarded. */
  termAt(state: RaftState, index: Index): Term | undefined;
  /** Returns a new array of the entries from `index` to the end; empty if `index` was discarded. */
  entriesFrom(state: RaftState, index: Index): LogEntry[];
  /** Adds entries at the end. */
  append(state: RaftState, ...entries: readonly LogEntry[]): void;
  /** Deletes the entry at `index` and all that follow it. */
  truncateFrom(state: RaftState, index: Index): void;
}

/** Accessors for an uncompacted log, where `state.log[0]` is entry 1. */
export const uncompactedLog: LogAccess = {
  lastIndex: (state) => requireLog(state, 'lastIndex').length,
  termAt: (state, index) => (index === 0 ? 0 : requireLog(state, 'termAt')[index - 1]?.term),
  entriesFrom: (state, index) => requireLog(state, 'entriesFrom').slice(Math.max(0, index - 1)),
  append: (state, ...entries) => {
    state.log = [...requireLog(state, 'append'), ...entries];
    countCopy(state.log);
  },
  truncateFrom: (state, index) => {
    state.log = requireLog(state, 'truncateFrom').slice(0, Math.max(0, index - 1));
  },
};

/** Returns a state's log. It is easy to forget that each function of `ctx.log` takes the state first. */
function requireLog(state: Partial<RaftState> | undefined, call: keyof LogAccess): RaftState['log'] {
  if (state?.log) return state.log;
  throw new TypeError(`ctx.log.${call} needs the state, with its log, as the first argument`);
}
