import type { Evidence, Mistake } from '#mistake';

/** Observations that describe the network or other nodes' claims, and so prove nothing about the node itself. */
const EXTERNAL_OBSERVATIONS = ['lost', 'arrived', 'garbled', 'unheard', 'accused'];

/**
 * Whether `classifyFault` returns too severe a class only in test cases with such observations. A wrong answer of
 * 'timing' is ignored.
 */
const blamesNodeForNetwork = ({ rows }: Evidence): boolean => {
  const tooSevere = rows({ kind: 'class-too-strong' }).filter(({ details: { actual } }) => actual !== 'timing');
  return (
    tooSevere.length > 0 &&
    tooSevere.every(
      ({ inputs: { observed } }) =>
        Array.isArray(observed) && EXTERNAL_OBSERVATIONS.some((observation) => observed.includes(observation)),
    )
  );
};

export const mistake: Mistake = {
  id: 'L16-BLAME-NETWORK',
  title: 'a node is blamed for what the network does, or for what others say about it',
  symptom:
    'The network loses, duplicates or garbles messages, or a cut link delivers none. The code calls the node that sent them faulty.',
  why: 'At the receiver it looks the same, whoever is to blame: a message that was never sent doesn’t arrive, and neither does one that was lost.',
  fix: 'Look only at what the node itself has done: what it sent, signed and missed, and when it restarted. Faults of links prove nothing about it, nor do claims of others without its signature.',
  hints: [
    'A message was sent to S2 and never arrived. Whose fault is that? Which of the observations could you make if the node were perfectly correct?',
    'In an asynchronous network, messages may be lost, duplicated, delayed and reordered without any node being faulty (Paxos Made Simple §2.1). What others report about a node may be their own lie (Lamport, Shostak & Pease 1982, §2).',
    'Decide by `sent`, `signed`, `late`, `missed` and `restarted` alone. Remove `lost`, `arrived`, `garbled`, `unheard` and `accused` before you look at anything.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §2; Paxos Made Simple §2.1',
  affects: ['classifyFault'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a node is called faulty for something that happened on a link, or that others said',
      seen: blamesNodeForNetwork,
    },
  ],
};
