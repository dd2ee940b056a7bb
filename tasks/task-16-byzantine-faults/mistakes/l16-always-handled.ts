import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-ALWAYS-HANDLED',
  title: 'the code misjudges which faults a protocol tolerates',
  symptom:
    'The code claims that a Byzantine protocol tolerates two faulty replicas out of four. Or it delivers corrupted messages, or claims that bit flips need a Byzantine protocol despite checksums.',
  why: '“Byzantine fault-tolerant” sounds as if the protocol survives anything. It only tolerates up to f faulty replicas, where n ≥ 3f + 1.',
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
};
