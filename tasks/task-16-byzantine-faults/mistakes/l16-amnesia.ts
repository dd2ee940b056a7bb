import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L16-AMNESIA',
  title: 'a node that forgets its vote is classified as crashed',
  symptom:
    'A node votes, restarts, and votes for another candidate in the same term. The code reports a crash, but a crash does not explain the second vote.',
  why: 'In most programs a restart is a fresh start, so it seems natural to forget the votes from before it.',
  hints: [
    'A node restarts after a crash. Which data does it still have? May it break any of its promises?',
    'A node that crashes and recovers keeps its stable storage. An acceptor must remember what it promised and accepted (Paxos Made Simple §2.1, §2.5). A node that loses its disk may break its promises, which is outside the crash model (Chandra, Griesemer & Redstone 2007, §5.1).',
    'Compare all signed messages with the same `place`, even if the node restarted between them.',
  ],
  source: 'Chandra, Griesemer & Redstone 2007, §5.1; Paxos Made Simple §2.5',
  step: 1,
  affects: ['classifyFault'],
};
