import type { Evidence, Mistake } from '#mistake';

const FAULT_BOUND_TEST = 'knows which faults each protocol tolerates';

/**
 * Whether `withstands` claims that PBFT or Tendermint tolerates more faults than it does. `rows` returns the failed
 * test cases.
 */
const overestimatesTolerance = ({ rows }: Evidence): boolean =>
  rows({ test: FAULT_BOUND_TEST, tag: ['pbft', 'tendermint'] }).some(
    ({ value, should }) => value === true && should === false,
  );

/**
 * Whether `withstands` claims that bit flips are not tolerated despite checksums, but is correct about crash faults.
 */
const treatsDetectedFlipsAsByzantine = ({ rows }: Evidence): boolean =>
  rows({ test: FAULT_BOUND_TEST, tag: 'checksummed-bit-flips' }).some(({ value }) => value === false) &&
  rows({ test: FAULT_BOUND_TEST, tag: 'raft-crash-faults' }).length === 0;

/** Whether at least a third of the corrupted messages are delivered, which suggests that no checksum is verified. */
const deliversCorruptMessages = ({ rows }: Evidence): boolean =>
  rows({ kind: 'corruption-delivered' }).some(
    ({ details: { flips, delivered } }) => 3 * Number(delivered) >= Number(flips),
  );

export const mistake: Mistake = {
  id: 'L16-ALWAYS-HANDLED',
  title: 'the code misjudges which faults a protocol tolerates',
  symptom:
    'The code claims that a Byzantine protocol tolerates two faulty replicas out of four. Or it delivers corrupted messages, or claims that bit flips need a Byzantine protocol despite checksums.',
  why: '“Byzantine fault-tolerant” sounds as if the protocol survives anything. It only tolerates up to f faulty replicas, where n ≥ 3f + 1.',
  fix: 'Drop every corrupted message, and rely on a protocol for exactly the faults that it tolerates.',
  hints: [
    'Which fault does the failing case have, and at how many servers? Does your code treat that fault as more or less harmful than it is?',
    'Corruption that a checksum detects is not a Byzantine fault, because the receiver treats the message as lost (Chandra, Griesemer & Redstone 2007, §5.1). A server that lies can compute a correct checksum, so lies need more replicas than crashes do (Lamport, Shostak & Pease 1982, §2).',
    "Recompute each message's checksum at the receiver, and drop the message if the two differ. Report that a protocol tolerates faults only for the kinds and the number that the lesson gives for it.",
  ],
  fixes: {
    withChecksum:
      'Send a checksum of the whole message with it. Before you deliver a message, recompute its checksum, and drop the message unless the two are equal.',
    withstands:
      'Count every faulty server towards f, except those that only delay. PBFT and Tendermint need n ≥ 3f + 1. Raft and Paxos need n ≥ 2f + 1, and every fault must be an omission: silent, selective, or bit-flip with a checksum. A checksum stops no other Byzantine behaviour.',
  },
  source: 'Lamport, Shostak & Pease 1982, §2; Chandra, Griesemer & Redstone 2007, §5.1',
  step: 6,
  affects: ['withstands', 'withChecksum'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'withstands claims that a Byzantine protocol tolerates more than (n − 1) / 3 faulty servers',
      seen: overestimatesTolerance,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'withstands claims that Raft or Paxos cannot tolerate bit flips, even with checksums',
      seen: treatsDetectedFlipsAsByzantine,
    },
    { kind: 'test', weight: 4, says: 'the transport delivers corrupted messages', seen: deliversCorruptMessages },
    {
      kind: 'test',
      weight: 3,
      says: 'withstands claims that Raft or Paxos tolerates faults that it does not',
      seen: ({ rows }) => rows({ test: FAULT_BOUND_TEST, tag: ['raft', 'paxos'] }).some(({ value }) => value === true),
    },
  ],
};
