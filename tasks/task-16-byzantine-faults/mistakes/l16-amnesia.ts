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
  title: 'a node that forgets its vote is classified as crashed',
  symptom:
    'A node votes, restarts, and votes for another candidate in the same term. The code reports a crash, but a crash does not explain the second vote.',
  why: 'In most programs a restart is a fresh start, so it seems natural to forget the votes from before it.',
  fix: 'Remember what a node has signed, also across restarts. A crashed node restarts with its disk intact, and it persisted its vote before sending it.',
  hints: [
    'A node restarts after a crash. Which data does it still have? May it break any of its promises?',
    'A node that crashes and recovers keeps its stable storage. An acceptor must remember what it promised and accepted (Paxos Made Simple §2.1, §2.5). A node that loses its disk may break its promises, which is outside the crash model (Chandra, Griesemer & Redstone 2007, §5.1).',
    'Compare all signed messages with the same `place`, even if the node restarted between them.',
  ],
  source: 'Chandra, Griesemer & Redstone 2007, §5.1; Paxos Made Simple §2.5',
  step: 1,
  affects: ['classifyFault'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'classifyFault misses two conflicting votes if the node restarted between them',
      seen: excusesConflictAfterRestart,
    },
  ],
};
