import type { Call, Code, Evidence, Mistake, Write } from '#mistake';

/** Finds changes to persistent fields that follow an `await` without a new check of the term or role. */
function findUncheckedChanges(code: Code): readonly (Write | Call)[] {
  // Only Raft is checked. In protocols without terms, `log` means something else.
  if (!code.reads('currentTerm')) return [];
  const writes = code.writes('currentTerm', 'votedFor', 'log', 'log[]', 'log.length');
  const calls = code.calls('log.append', 'log.truncateFrom', 'log.push', 'log.splice');
  // Compaction is exempt: it must wait for the snapshot to reach the disk before it truncates the log.
  const compactionLines = code
    .in('compact')
    .writes('log')
    .map(({ line }) => line);
  const changesAfterAwait = [...writes, ...calls].filter(
    ({ afterAwait, line }) => afterAwait && !compactionLines.includes(line),
  );
  return changesAfterAwait.filter(
    (change) => !change.guards.some((guard) => guard.afterAwait && guard.reads('currentTerm', 'role')),
  );
}

/**
 * Whether the call blamed for the failure (`cause`) awaits before changing a field that it should change immediately.
 */
function changesFieldAfterAwait({ cause: { fields = [], order = [] } = { function: '' } }: Evidence): boolean {
  const firstWaitIndex = order.findIndex(({ kind }) => kind === 'wait');
  return (
    firstWaitIndex >= 0 &&
    order.slice(firstWaitIndex).some(({ kind, field = '' }) => kind === 'change' && fields.includes(field))
  );
}

export const mistake: Mistake = {
  id: 'G-TOCTOU',
  title: 'the code checks the state before an await, but changes it after the await',
  symptom:
    'While a handler awaits a write, the server handles another message, which changes the state. The first handler then continues with an outdated check. As a result, the term decreases, entries are duplicated or lost, or a reply relies on state that was never persisted.',
  why: 'An await looks like a pause in which nothing happens. In a server, other handlers run during that pause.',
  fix: 'Change the state right after the check, with no await in between. Then await a write that includes the change, and reply last.',
  hints: [
    'While this handler waits, the server handles a second message. Is the condition that you checked still true after the await?',
    'A server replies to an RPC based on its current state, and persists that state before it replies (Raft §5.1; Fig. 2, persistent state). If you await between a check and a change, the state may no longer be the one that you checked.',
    'Move every change of currentTerm, votedFor and log to before the await, next to the check that allows it; then await ctx.persist(), and reply.',
  ],
  source: 'Raft §5.1, Fig. 2 (persistent state)',
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'a handler changed the state only after awaiting a write',
      seen: (evidence) => evidence.lateChanges.length > 0 || changesFieldAfterAwait(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'unit tests fail too, so interleaving is probably not the cause',
      seen: ({ rows }) => rows().length > 0,
    },
    {
      kind: 'code',
      weight: -4,
      says: 'the code has no await',
      find: (code) => (code.awaits.length === 0 ? code : undefined),
      examples: {
        wrong: ['export function f(s, m, ctx) { void ctx.persist(); return { success: true }; }'],
        right: [
          'export async function f(s, m, ctx) { await ctx.persist(); return { success: true }; }',
          'export function f(s, m, ctx) { return ctx.persist().then(() => ({ success: true })); }',
        ],
      },
    },
    {
      kind: 'code',
      weight: 2,
      says: 'the code changes a persistent field after an await',
      find: (code) => findUncheckedChanges(code)[0],
      examples: {
        wrong: [
          'export async function onAppendEntries(s, m, ctx) { if (m.term > s.currentTerm) { await ctx.persist(); s.currentTerm = m.term; } }',
          'export async function onAppendEntries(s, m, ctx) { if (m.term < s.currentTerm) return; await ctx.persist(); take(s, m, ctx); }\nfunction take(s, m, ctx) { ctx.log.append(s, ...m.entries); }',
        ],
        right: [
          'export async function nextHeight(s, ctx) { await ctx.persist(); s.height += 1; s.log = {}; }',
          'export async function compact(s, ctx) { s.snapshot = takeSnapshot(s); await ctx.persist(); cut(s); }\nfunction cut(s) { s.log = s.log.slice(5); }',
          'export async function onAppendEntries(s, m, ctx) { if (m.term > s.currentTerm) { s.currentTerm = m.term; await ctx.persist(); } return { success: false }; }',
          'export async function onElected(s, ctx) { const term = s.currentTerm; await ctx.after(0); if (s.currentTerm !== term || s.role !== "leader") return; ctx.log.append(s, { term }); }',
          'export async function onAppendEntries(s, m, ctx) { if (m.term < s.currentTerm) { await ctx.persist(); return { success: false }; } s.log = [...s.log, ...m.entries]; await ctx.persist(); return { success: true }; }',
        ],
      },
    },
  ],
};
