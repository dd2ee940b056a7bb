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
};
