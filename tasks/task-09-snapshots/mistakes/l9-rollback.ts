import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-ROLLBACK',
  title: 'a stale snapshot overwrites newer state',
  symptom: 'lastApplied or commitIndex decreases. Executed commands are undone, and may be executed again.',
  why:
    'A snapshot from the leader looks authoritative. But messages can be late or duplicated, so the snapshot may ' +
    'be stale when it arrives.',
  hints: [
    'The same InstallSnapshot arrives again, a second later. Which entries has the server applied in that ' +
      'second? What is lastApplied after your handler runs?',
    'commitIndex and lastApplied never decrease (Raft Fig. 2), and each entry is applied once, in order ' +
      '(§5.3). A snapshot that ends at or below commitIndex gives this server nothing new.',
    "Before you install the snapshot, compare lastIncludedIndex with commitIndex. If it isn't higher, just " +
      'return {term}.',
  ],
  source: 'Raft §7, Fig. 2 (volatile state)',
  step: 7,
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a late snapshot rolled the server back to an older state',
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
      says: 'lastApplied or commitIndex decreased when a snapshot arrived',
      seen: ({ installs }) => installs.some(({ wentBack }) => wentBack),
    },
    {
      kind: 'test',
      weight: 1,
      says: 'installing a snapshot lowers commitIndex to lastIncludedIndex',
      seen: ({ rows }) =>
        rows({ tag: 'commit-beyond-snapshot', kind: 'commit-index', details: { index: 24 } }).length > 0,
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'a server lowered lastApplied, or applied an entry out of order',
      seen: ({ broke }) => broke('APPLY-ORDER'),
    },
  ],
};
