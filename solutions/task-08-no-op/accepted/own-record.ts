// Another correct design: the leader records its no-op in `state.own` instead of checking the log.

import type { Command, Index, RaftContext, RaftState, Term } from '#harness';

/** The term and index of this server's latest no-op. */
interface NoOpRecord {
  readonly term: Term;
  readonly index: Index;
}

export function onElected(state: RaftState, ctx: RaftContext): void {
  const { currentTerm: term } = state;
  if (recordOf(state)?.term === term) return;
  const index = ctx.log.lastIndex(state) + 1;
  state.own['noop'] = { term, index } satisfies NoOpRecord;
  // The extra fields are only for people who read the log.
  const command = { op: 'noop', by: ctx.id, why: `elected in term ${term}` } as Command;
  ctx.log.append(state, { term, command });
  void ctx.persist();
}

export function canServeRead(state: RaftState): boolean {
  if (state.role !== 'leader') return false;
  // `onElected` stored the record when this server won the term.
  const record = recordOf(state) as NoOpRecord;
  return state.commitIndex >= record.index;
}

function recordOf(state: RaftState): NoOpRecord | undefined {
  return state.own['noop'] as NoOpRecord | undefined;
}
