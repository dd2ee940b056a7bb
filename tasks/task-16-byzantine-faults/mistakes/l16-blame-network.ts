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
  title: 'a node is blamed for network faults or unproven accusations',
  symptom:
    'The network loses, duplicates or corrupts messages, or a link is cut. The code classifies the sender as faulty.',
  why: "A receiver can't tell the two cases apart: a lost message looks the same as a message that was never sent.",
  fix: "Look only at the node's own actions: what it sent, signed and missed, and when it restarted. Network faults prove nothing about the node. Neither do accusations without its signature.",
  hints: [
    'The node sent a message to S2, and the message never arrived. Is the node at fault? Which of the observations are possible for a correct node?',
    'An asynchronous network may lose, duplicate, delay and reorder messages even if all nodes are correct (Paxos Made Simple §2.1). A node that accuses another node may itself be lying (Lamport, Shostak & Pease 1982, §2).',
    'First filter out `lost`, `arrived`, `garbled`, `unheard` and `accused`. Classify the node using only `sent`, `signed`, `late`, `missed` and `restarted`.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §2; Paxos Made Simple §2.1',
  step: 1,
  affects: ['classifyFault'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: "classifyFault blames a node for a network fault or for another node's claim",
      seen: blamesNodeForNetwork,
    },
  ],
};
