import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-NOT-EVERY-SEED',
  title: "a claim is made although it does not describe Raft's value for every seed",
  fix: "Return 'less' only if pair.raft < pair.multiPaxos for every pair, and likewise 'more' with > and 'same' with ===. A single tie or exception makes the claim 'mixed', whatever the means or medians say.",
  step: 6,
  affects: ['runComparison'],
};
