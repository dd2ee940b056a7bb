// Another correct design: the leader uses the log array directly, and is more careful than necessary. It serves reads
// only after it has applied an entry from the current term.

import type { LogEntry, RaftContext, RaftState } from '#harness';

export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {
  if (firstOfTerm(state) !== undefined) return;
  const entry: LogEntry = { term: state.currentTerm, command: { op: 'noop' } };
  state.log.push(entry);
  await ctx.persist();
}

export function canServeRead(state: RaftState): boolean {
  if (state.role !== 'leader') return false;
  const first = firstOfTerm(state);
  return first !== undefined && first < state.lastApplied;
}

/** Returns the array position of the first entry from the current term, if there is one. */
function firstOfTerm({ log, currentTerm }: RaftState): number | undefined {
  const position = log.findIndex(({ term }) => term >= currentTerm);
  return position < 0 ? undefined : position;
}
