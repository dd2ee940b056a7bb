import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-BLAME-NETWORK',
  title: 'a node is blamed for network faults or unproven accusations',
  symptom:
    'The network loses, duplicates or corrupts messages, or a link is cut. The code classifies the sender as faulty.',
  why: "A receiver can't tell the two cases apart: a lost message looks the same as a message that was never sent.",
  hints: [
    'The node sent a message to S2, and the message never arrived. Is the node at fault? Which of the observations are possible for a correct node?',
    'An asynchronous network may lose, duplicate, delay and reorder messages even if all nodes are correct (Paxos Made Simple §2.1). A node that accuses another node may itself be lying (Lamport, Shostak & Pease 1982, §2).',
    'First filter out `lost`, `arrived`, `garbled`, `unheard` and `accused`. Classify the node using only `sent`, `signed`, `late`, `missed` and `restarted`.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §2; Paxos Made Simple §2.1',
  step: 1,
  affects: ['classifyFault'],
};
