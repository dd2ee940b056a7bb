import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SILENCE',
  title: 'a node that only misses messages gets a stronger fault class than necessary',
  symptom:
    'The code classifies a node as Byzantine although the node only went silent. Or it reports more than a crash for messages that the node missed while it was down.',
  why: 'A Byzantine node could also stay silent, so you can never rule that out. Reporting the strongest class then feels safest.',
  hints: [
    'What would you observe if a node simply stopped? Does this history show anything else?',
    'Each class includes the behaviour of the weaker classes, so choose the weakest class that fits. A node that stops has crashed. A node that keeps running but skips a message has an omission fault. Only a Byzantine node may do anything (Lamport, Shostak & Pease 1982, §1).',
    'A node that misses messages and sends nothing afterwards has crashed. It is an omission only if the node sends or signs something later, before it restarts. The node is Byzantine only if it has signed two conflicting messages.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §1',
  step: 1,
  affects: ['classifyFault'],
};
