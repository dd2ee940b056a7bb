import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-ROLLBACK',
  title: 'an old snapshot replaces a newer state',
  symptom: 'lastApplied or commitIndex falls. Commands that were executed are undone, and perhaps executed again.',
  why: 'A snapshot from the leader looks like the truth about everything. But messages come late and twice, and this one was true when it was sent.',
  fix: 'Restore a snapshot only if it goes beyond what this server has committed. Otherwise reply, and leave everything as it is.',
  hints: [
    'The same InstallSnapshot arrives again, a second later. What has this server applied in that second, and where does it stand after your handler?',
    'commitIndex and lastApplied only ever increase (Raft Fig. 2), and entries are applied in order, each once (§5.3). A snapshot at or below commitIndex holds nothing that this server doesn’t have.',
    'Before you take over anything from the snapshot, compare lastIncludedIndex with commitIndex. If it isn’t higher, just return {term}.',
  ],
  source: 'Raft §7, Fig. 2 (volatile state)',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a late snapshot took the server back to an older state',
      seen: ({ rows }) =>
        rows({
          tag: 'late-snapshot',
          kind: ['last-applied', 'wrong-machine', 'wrong-sessions', 'commit-index', 'wrong-snapshot'],
          details: { index: 24 },
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'lastApplied or commitIndex fell when a snapshot arrived',
      seen: ({ installs }) => installs.some(({ wentBack }) => wentBack),
    },
    {
      kind: 'test',
      weight: 1,
      says: 'commitIndex falls to where the snapshot ends',
      seen: ({ rows }) =>
        rows({ tag: 'commit-beyond-snapshot', kind: 'commit-index', details: { index: 24 } }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'a snapshot that was due is not stored',
      seen: ({ rows }) =>
        rows({ test: 'takes over the snapshot of the current leader', kind: 'wrong-snapshot' }).length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'lastIncludedIndex is compared with neither commitIndex nor lastApplied',
      find: (code) => {
        const handler = code.in('onInstallSnapshot');
        return handler.compares(['lastIncludedIndex'], ['commitIndex', 'lastApplied']).length === 0
          ? handler
          : undefined;
      },
      examples: {
        wrong: [
          'export function onInstallSnapshot(s, m) { if (m.term < s.currentTerm) return; s.snapshot = m; s.lastApplied = m.lastIncludedIndex; }',
        ],
        right: [
          'export function onInstallSnapshot(s, { lastIncludedIndex: to }) { if (s.commitIndex >= to) return; s.lastApplied = to; }',
        ],
      },
    },
  ],
};
