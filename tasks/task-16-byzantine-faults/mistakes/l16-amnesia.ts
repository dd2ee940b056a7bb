import type { Evidence, Mistake, WrongRow } from '#mistake';

function signsAcrossRestart({ inputs: { observed = [] } }: WrongRow): boolean {
  const kinds = observed as readonly string[];
  return kinds.slice(kinds.indexOf('signed'), kinds.lastIndexOf('signed')).includes('restarted');
}

/**
 * Whether `classifyFault` misses a Byzantine fault only in the test cases where the node restarts between its
 * conflicting messages.
 */
const excusesConflictAfterRestart = ({ rows }: Evidence): boolean => {
  const missed = rows({ kind: 'class-too-weak', details: { expected: 'byzantine' } });
  return missed.length > 0 && missed.every(signsAcrossRestart);
};

export const mistake: Mistake = {
  id: 'L16-AMNESIA',
  title: 'a node that has forgotten its vote is called crashed',
  symptom:
    'A node votes, restarts, and votes for somebody else in the same term. The code calls it crashed, as if that explained the second vote.',
  why: 'In most programs a restart is a fresh start. So a vote from before the restart seems to belong to another node.',
  fix: 'Remember what a node has signed, also across its restarts. Crash-recovery means that it comes back with its disk, and its vote was on disk before it was sent.',
  hints: [
    'A node comes back from a crash. What does it still have, and which of its promises may it break?',
    'A node that crashes and recovers keeps its stable storage: an acceptor must remember what it promised and accepted (Paxos Made Simple §2.1, §2.5). One that has lost its disk may renege on its promises, which is outside that model (Chandra, Griesemer & Redstone 2007, §5.1).',
    'Compare all signed messages with the same `place`, whatever lies between them. A restart ends the node’s silence, but none of its promises.',
  ],
  source: 'Chandra, Griesemer & Redstone 2007, §5.1; Paxos Made Simple §2.5',
  affects: ['classifyFault'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'two contradicting votes pass if the node was down in between',
      seen: excusesConflictAfterRestart,
    },
  ],
};
