import type { Evidence, Mistake } from '#mistake';

/**
 * Whether `classifyFault` returns too severe a class in a test case where a faulty node only sends, omits messages or
 * restarts.
 */
const overratesSilence = ({ rows }: Evidence): boolean =>
  rows({ kind: 'class-too-strong' }).some(
    ({ inputs: { observed }, details: { actual, expected } }) =>
      actual !== 'timing' &&
      expected !== 'none' &&
      Array.isArray(observed) &&
      observed.every((kind) => kind === 'sent' || kind === 'missed' || kind === 'restarted'),
  );

export const mistake: Mistake = {
  id: 'L16-SILENCE',
  title: 'a silent node gets a stronger fault class than necessary',
  symptom:
    'The code classifies a node as Byzantine although the node only went silent. Or it reports more than a crash for messages that the node missed while it was down.',
  why: 'A Byzantine node could also stay silent, so you can never rule that out. Reporting the strongest class then feels safest.',
  fix: 'Return the weakest class that explains the observations: try none, then crash, then omission. A crash explains a node that sends nothing more until it restarts, or until the history ends.',
  hints: [
    'What would you observe if a node simply stopped? Does this history show anything else?',
    'Each class includes the behaviour of the weaker classes, so choose the weakest class that fits. A node that stops has crashed. A node that keeps running but skips a message has an omission fault. Only a Byzantine node may do anything (Lamport, Shostak & Pease 1982, §1).',
    'Split the history at each restart. A missed message is an omission only if the node sends or signs something later, before it restarts. The node is Byzantine only if it has signed two conflicting messages.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §1',
  step: 1,
  affects: ['classifyFault'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'classifyFault returns a stronger class than the observations require',
      seen: overratesSilence,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'classifyFault returns a stronger class for a node that has crashed',
      seen: ({ rows }) =>
        rows({
          test: 'classifies silence as a crash and skipped messages as an omission',
          kind: 'class-too-strong',
          details: { expected: 'crash' },
        }).length > 0,
    },
  ],
};
