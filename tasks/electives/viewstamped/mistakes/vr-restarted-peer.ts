import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RESTARTED-PEER',
  title: 'a restarted replica’s message still counts',
  symptom:
    'The replica has returned to the old view and commits operations there, while its forgotten promise starts the new one.',
  why: 'With a disk, a promise holds for ever.',
  fix: 'Discard a peer’s DoViewChange and RecoveryResponse when it restarts.',
  hints: [
    'S3 sent a DoViewChange, crashed, and recovered into the old view. What is its message worth?',
    'A quorum must not contain a vote from before a known restart (Michael et al. 2017, §4).',
    'In onPeerRestarted, remove that replica from both collections.',
  ],
  source: 'Michael et al. 2017, §4',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a forgotten message completes a quorum',
      seen: ({ rows }) =>
        rows({ tag: 'restarted', kind: 'status-normal' }).length > 0 &&
        rows({ tag: ['quorum', 'duplicate'] }).length === 0,
    },
  ],
};
