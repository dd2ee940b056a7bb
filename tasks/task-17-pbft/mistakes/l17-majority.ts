import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-MAJORITY',
  title: 'a simple majority of the replicas counts as a quorum, in one phase or in both',
  symptom:
    'With seven replicas, four votes are enough to prepare or commit a request. Two such groups may share only a Byzantine replica, which votes for a different request in each.',
  why: 'A majority is enough in Raft and Paxos, where the shared server never lies. With four replicas, a majority also happens to be 2f + 1.',
  hints: [
    'Two of seven replicas may lie. How many replicas must two quorums share, so that at least one shared replica is correct? How large must each quorum be for that?',
    'Any two quorums must share a correct replica, so they must share at least f + 1 replicas. Among 3f + 1 replicas, that takes quorums of 2f + 1 in both phases: five of seven (Castro & Liskov 1999, §3, §4.2).',
    "Use state.config.quorum, which is 2f + 1, in both phases. A request is prepared when the backups' matching prepares, plus 1 for the pre-prepare, reach that number. It is committed when it is prepared and has that many matching commits.",
  ],
  source: 'Castro & Liskov 1999, §3, §4.2',
  step: 6,
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
};
