import type { Evidence, Mistake } from '#mistake';

/** Whether the call blamed for the failure (`cause`) left the right log, but did not persist it. */
function omitsWrite({ cause }: Evidence): boolean {
  const deviations = cause?.deviations ?? [];
  return (
    deviations.every(({ field }) => field !== 'log') &&
    deviations.some(
      ({ kind, value }) =>
        kind === 'missing-effect' && (value as { readonly kind?: string } | undefined)?.kind === 'persist',
    )
  );
}

export const mistake: Mistake = {
  id: 'L1-NO-PERSIST',
  title: 'the leader appends a client’s command, but does not persist it',
  symptom:
    'The new entry never reaches the leader’s disk, so the leader’s own copy does not count towards a majority. If one of three servers is unreachable, the entry is never committed.',
  why: 'The entry is in state.log and the followers receive it, so the work looks complete. But state.log is only in memory until the server persists it.',
  fix: 'Call ctx.persist() after appending the entry.',
  hints: [
    'The leader appends an entry and crashes a minute later. Is the entry in its log after the restart?',
    'The log is persistent state. The leader counts its own copy of an entry only when that copy is on disk (Raft Fig. 2, persistent state; thesis §10.2.1).',
    'In onClientCommand, call ctx.persist() after you append the entry. You don’t need to await it.',
  ],
  source: 'Raft Fig. 2 (persistent state)',
  affects: ['onClientCommand'],
  signals: [
    {
      kind: 'trace',
      weight: 2,
      says: 'onClientCommand appended the right entry, but did not write it to disk',
      seen: (evidence) => evidence.broke('REPLICATION') && omitsWrite(evidence),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'the leader received a command, and replication did not finish',
      seen: ({ broke, commands }) => broke('REPLICATION') && commands.length > 0,
    },
    {
      kind: 'code',
      weight: 2,
      says: 'onClientCommand appends an entry and never calls ctx.persist()',
      find: (code) => {
        const handler = code.in('onClientCommand');
        return handler.calls('persist').length === 0 ? handler.calls('log.append', 'log.push')[0] : undefined;
      },
      examples: {
        wrong: [
          'export function onClientCommand(s, m, ctx) { s.log.push({ term: s.currentTerm, command: m.command }); }',
        ],
        right: [
          'export function onClientCommand(s, m, ctx) { s.log.push({ term: s.currentTerm, command: m.command }); save(ctx); } function save(c) { c.persist(); }',
        ],
      },
    },
  ],
};
