import type { Evidence, Mistake } from '#mistake';

const FAULT_BOUND_TEST = 'says what a protocol is made for';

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
  title: 'Byzantine fault tolerance is thought to tolerate everything, or to be needed for everything',
  symptom:
    'The code says that a Byzantine protocol tolerates two liars among four. Or it delivers flipped bits unchecked, or says that they need such a protocol.',
  why: '“Byzantine fault-tolerant” sounds like “whatever happens”. It means: whatever at most f of n ≥ 3f + 1 replicas do.',
  fix: 'Count all faulty servers and compare with the bound: n ≥ 3f + 1 for lies, n ≥ 2f + 1 for crashes and omissions. Where a checksum detects a flipped bit, drop the message: that leaves an omission.',
  hints: [
    'How many liars do four replicas tolerate, and what happens with one more? What is left of a flipped bit once you have checked the checksum?',
    'With fewer than 3f + 1 generals, no solution copes with f traitors (Lamport, Shostak & Pease 1982, §2). Corruption that a checksum detects is not a lie: Chubby’s replicas treat a corrupt disk that way (Chandra, Griesemer & Redstone 2007, §5.1).',
    'Count every faulty server, whatever its fault, and compare 3f + 1 or 2f + 1 with n. Before you deliver a message, compute its checksum again and compare; if it differs, drop the message.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §2; Chandra, Griesemer & Redstone 2007, §5.1',
  affects: ['withstands', 'withChecksum'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it says that a Byzantine protocol tolerates more than (n − 1) / 3 faulty servers',
      seen: overestimatesTolerance,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it says that flips which checksums detect are too much for Raft or Paxos',
      seen: treatsDetectedFlipsAsByzantine,
    },
    { kind: 'test', weight: 4, says: 'flipped messages are delivered', seen: deliversCorruptMessages },
  ],
};
