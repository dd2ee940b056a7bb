// `#harness/unstable`: helpers for the shipped tasks' suites. Any version may change or remove them.

export { findCommonWait } from '../protocols/paxos/checkers/random-wait.ts';
export { findAcceptorProblem } from '../protocols/paxos/judges.ts';
export { checkFields, checkPersisted } from '../protocols/raft/checked-steps.ts';
export { differingField, inCallAt } from '../protocols/wrong-facts.ts';
