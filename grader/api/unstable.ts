// `#harness/unstable`: helpers for the shipped tasks' suites. Any version may change or remove them.

export { isResultCode } from '../harness/node/kv.ts';
export {
  CLUSTER_SIZES,
  MAGNITUDES,
  narrowSizes,
  sizedRuns,
  type Size,
  type SizeTable,
} from '../harness/suite/fuzz/sizes.ts';
export { crashesAfterWrites } from '../harness/suite/crashes-after-writes.ts';
export { requireProgress } from '../harness/suite/require-progress.ts';
export { findCommonWait } from '../protocols/paxos/checkers/random-wait.ts';
export { findAcceptorProblem } from '../protocols/paxos/judges.ts';
export { paxosSizes, requireLearning } from '../protocols/paxos/sizes.ts';
export { checkFields, checkPersisted } from '../protocols/raft/checked-steps.ts';
export type { RaftSize } from '../protocols/raft/sized-setup.ts';
export { raftSizes } from '../protocols/raft/sizes.ts';
export { differingField, inCallAt } from '../protocols/wrong-facts.ts';
