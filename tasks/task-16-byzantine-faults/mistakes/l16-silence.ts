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
      observed.every((one) => one === 'sent' || one === 'missed' || one === 'restarted'),
  );

export const mistake: Mistake = {
  id: 'L16-SILENCE',
  title: 'silence is given a stronger class of fault than it needs',
  symptom:
    'The code calls a node Byzantine that has merely gone silent. Or it calls one that was down for a while faulty in a worse way, because of the messages that it didn’t send meanwhile.',
  why: 'A liar could keep silent, too, so nobody can rule that out. To be on the safe side, the code names the strongest class.',
  fix: 'Start with the weakest class and ask whether its nodes could behave like this: none, then crash, then omission. If a node sends nothing more until it restarts, or until the end, a crash explains it.',
  hints: [
    'What would you see of a node that has simply stopped? How does that differ from what you see here?',
    'Each class may do everything that the weaker ones may, and a fault belongs to the weakest class that explains it. A node that stops has crashed; one that goes on but leaves something out has an omission fault (Lamport, Shostak & Pease 1982, §1 let a faulty node do anything; the weaker classes restrict it).',
    'Go through the history from restart to restart. A missed message is an omission only if the node sends or signs something later, before it restarts. Only two contradicting messages with its own signature make it Byzantine.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §1',
  affects: ['classifyFault'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a weaker class explains what happened, and the code names a stronger one',
      seen: overratesSilence,
    },
  ],
};
