// Another correct design: `onElected` awaits a zero delay before it appends. By then another server may be the leader,
// or another call may have appended the no-op.

import type { RaftContext, RaftState } from '#harness';

export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {
  const term = state.currentTerm;
  await ctx.after(0);
  if (state.role !== 'leader' || state.currentTerm !== term) return;
  if (ctx.log.entriesFrom(state, 1).some((entry) => entry.term === term)) return;
  ctx.log.append(state, { term, command: { op: 'noop' } });
  await ctx.persist();
}

/** A leader can serve reads once any committed entry is from its own term. */
export function canServeRead({ role, log, commitIndex, currentTerm }: RaftState): boolean {
  const committed = log.slice(0, commitIndex);
  return role === 'leader' && committed.some(({ term }) => term === currentTerm);
}
