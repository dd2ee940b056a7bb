import type { Mistake } from '#mistake';

/** The kinds of test failure whose `details.index` is the server's lastApplied or commitIndex. */
const progressKinds = ['last-applied', 'wrong-machine', 'wrong-sessions', 'commit-index'];

export const mistake: Mistake = {
  id: 'L9-LASTAPPLIED',
  title: 'after a restore, lastApplied or commitIndex is not where the snapshot ends',
  symptom:
    'After a restart or an install, the machine has the snapshot’s contents, but the server believes that it has applied less. It waits for entries that were cut off, or applies some again.',
  why: 'lastApplied and commitIndex are volatile and begin at 0, which was right as long as the machine began at 0 too.',
  fix: 'When you restore the machine, also set lastApplied to lastIncludedIndex, and raise commitIndex to at least that: after a restart as well as after an install.',
  hints: [
    'This server has just restarted with a snapshot up to entry 24. Which entry does it apply next, and is that entry in its log?',
    'A snapshot covers everything through its last included index, and the state machine is reset to it (Raft Fig. 13, receiver 8). lastApplied says how far the machine is (Fig. 2). What is in a snapshot is committed (§7).',
    'In restore, besides machine and sessions, set lastApplied to the snapshot’s last included index and raise commitIndex to it. Call restore where you install a snapshot, too.',
  ],
  source: 'Raft §7, Fig. 2 (volatile state), Fig. 13 (receiver 8)',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'after a restart from a snapshot lastApplied or commitIndex is 0',
      seen: ({ rows }) =>
        rows({ tag: 'restored-after-restart', kind: progressKinds, details: { index: 0 } }).length > 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'after a snapshot was installed, lastApplied or commitIndex is as before',
      seen: ({ rows }) =>
        rows({ test: 'takes over the snapshot of the current leader', kind: progressKinds }).some(
          ({ details: { index } }) => index === 0 || index === 2,
        ),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'no snapshot was taken that could have been restored',
      seen: ({ rows }) =>
        rows({ kind: ['not-compacted', 'no-snapshot-sent'] }).length > 0 ||
        rows({ kind: 'result', field: '', details: { call: 'makeInstallSnapshot' } }).some(
          ({ value }) => value === undefined,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'restore sets no lastApplied',
      find: (code) => {
        const restore = code.in('restore');
        return [...restore.writes('lastApplied'), ...restore.fields('lastApplied')].length === 0 ? restore : undefined;
      },
      examples: {
        wrong: [
          'export function restore(s) { s.machine = structuredClone(s.snapshot.data); s.commitIndex = s.snapshot.lastIncludedIndex; }',
        ],
        right: [
          'export function restore(s) { s.machine = structuredClone(s.snapshot.data); s.lastApplied = s.commitIndex = s.snapshot.lastIncludedIndex; }',
          'export function restore(s) { const index = s.snapshot.lastIncludedIndex; Object.assign(s, { lastApplied: index, commitIndex: index }); }',
        ],
      },
    },
  ],
};
