import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RESTARTED-PEER',
  title: 'a message that a replica sent before its restart still counts',
  symptom:
    'The restarted replica recovers into the old view and helps to commit operations there. Meanwhile, its old DoViewChange helps to start a new view without those operations.',
  why: 'In protocols that use a disk, a promise survives a restart. In VR it does not.',
  hints: [
    'S3 sent a DoViewChange, crashed, and recovered into the old view. Can you still rely on its DoViewChange?',
    'A quorum must not contain a vote from before a known restart (Michael et al. 2017, §4).',
    "In onPeerRestarted, delete that replica's stored DoViewChange and RecoveryResponse.",
  ],
  source: 'Michael et al. 2017, §4',
  step: 5,
};
