// `#harness/unstable`: for courses that copied a shipped suite of version 1.3.0 or earlier. Use `#harness/suite` instead.

export { isResultCode } from '../harness/node/kv.ts';
export {
  CLUSTER_SIZES,
  LARGE_COUNTS as MAGNITUDES,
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
export { attributeToCall as inCallAt, differingFieldPath as differingField } from '../protocols/wrong-facts.ts';
