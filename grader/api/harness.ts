/**
 * The public API that solutions import as `#harness`: the protocols' types and a few helpers. A type named `...Part` is
 * the interface of a module that one task implements. Each name is documented where it is declared.
 */
export {
  notWritten,
  type Context,
  type Message,
  type Milliseconds,
  type NodeId,
  type RequestId,
} from '../harness/node/node.ts';
export { RpcTimeout } from '../harness/node/node.ts';
export { clockDriftMax, snapshotThreshold } from '../protocols/raft/assemble.ts';
export { electionTiming as raftTiming, resetElectionTimer } from '../harness/node/timing.ts';
export type { Eventually } from '../harness/node/eventually.ts';
export type { Plain } from '../harness/node/plain.ts';
export { isEqual } from '../harness/kernel/plain.ts';
export type { LogAccess } from '../protocols/raft/log.ts';
export { commitView, lastDurableIndex, nextMessageFor, takeReply } from '../protocols/raft/replication.ts';
export type {
  Answer,
  AppendEntries,
  AppendEntriesReply,
  ClientCommand,
  InstallSnapshot,
  InstallSnapshotReply,
  RaftMessage,
  RaftReply,
  RequestVote,
  RequestVoteReply,
} from '../protocols/raft/messages.ts';
export type {
  Applied,
  ApplyChannelPart,
  ApplyResult,
  CommitmentPart,
  CommitView,
  ElectionPart,
  FollowerPart,
  LeaderPart,
  LivePart,
  LogEnd,
  MachinePart,
  NoOpPart,
  QuorumView,
  RaftContext,
  RaftParts,
  ReplicationAnswer,
  SnapshotPart,
  WholeParts,
} from '../protocols/raft/parts.ts';
export type { Command, Index, LogEntry, Machine, RaftState, Snapshot, Term, Waiter } from '../protocols/raft/state.ts';
export type { KvError, KvOperation, KvOutcome, KvReply, KvRequest } from '../harness/node/kv.ts';
export type {
  ClientPart,
  ClientState,
  KvPart,
  ProposalOutcome,
  StoreContext,
  StorePart,
} from '../protocols/raft/parts.ts';
export type { Accept, Accepted, Nack, Prepare, PromiseReply } from '../protocols/paxos/messages.ts';
export { stacks, usualTuning } from '../protocols/comparison/lab.ts';
export type {
  Faults,
  Lab,
  LabEvent,
  RunRequest,
  RunSpec,
  RunTrace,
  Sent,
  Stack,
  Tuning,
  Workload,
} from '../protocols/comparison/lab.ts';
export { benchmarkStack } from '../protocols/comparison/helpers/benchmark.ts';
export { buildReport, type SamplePair } from '../protocols/comparison/helpers/benchmark.ts';
export { countDistinct, sumBy } from '../protocols/comparison/helpers/counting.ts';
export { phasesOf, type PhaseMessage, type RunPhase } from '../protocols/comparison/helpers/phases.ts';
export { readMessage, type MessageFacts } from '../protocols/comparison/helpers/read-message.ts';
export type { ComparisonPart } from '../protocols/comparison/parts.ts';
export type { Carried, MessageKind, ReplicatedLog } from '../protocols/comparison/replicated-log.ts';
export { changeMetrics, metricNames, proxyMetrics, steadyMetrics } from '../protocols/comparison/report.ts';
export type {
  ChangeMetric,
  Claim,
  ComparisonOptions,
  Figure,
  Measures,
  MetricName,
  ProxyMetric,
  Relation,
  Report,
  StackReport,
  SteadyMetric,
} from '../protocols/comparison/report.ts';
export type { AcceptPart, From, PaxosContext, PaxosParts, PreparePart } from '../protocols/paxos/parts.ts';
export type { AcceptorState, Ballot, Promised, ProposerState } from '../protocols/paxos/state.ts';
export type {
  AcceptedSlot,
  AcceptSlot,
  CatchUp,
  Decide,
  DecideSlot,
  Heartbeat,
  Known,
  MultiPaxosMessage,
  MultiPaxosReply,
  PrepareSlots,
  PromiseSlots,
  Watermark,
} from '../protocols/multi-paxos/messages.ts';
export type { MultiPaxosContext, MultiPaxosParts, ReplicaPart } from '../protocols/multi-paxos/parts.ts';
export type { ReplicaState, Slot, SlotVote, Vote } from '../protocols/multi-paxos/state.ts';
export type {
  BallotNumber,
  Explanation,
  ModelEvent,
  ModelState,
  ModelStep,
  PaxosEvent,
  PaxosModel,
  PaxosRule,
  PaxosTrace,
  PromiseGiven,
  SafetyPart,
  Scope,
  SearchResult,
  TraceVerdict,
  Value,
  ValueProposed,
  Violated,
  VoteCast,
} from '../protocols/paxos/safety.ts';
export { isFromMajority } from '../protocols/paxos/majority.ts';
export { keyOf, SearchQueue } from '../protocols/paxos/models/search-tools.ts';
export type { Adversaries, Behaviour } from '../harness/node/behaviour.ts';
export type { Goal, LoneAttack, LoneAttackStep, System } from '../protocols/byzantine-faults/parts.ts';
export type { Classified, FaultClass, Observation } from '../protocols/byzantine-faults/parts.ts';
export type { Addressed, Heard, LiesAtHand, ShellPart, View } from '../harness/adversary/shell-part.ts';
export { suppliedFaults } from '../harness/adversary/supplied-faults.ts';
export type { FaultsPart, Transport } from '../protocols/byzantine-faults/parts.ts';
export type {
  Ballot as PbftBallot,
  Invoke,
  Invoked,
  PbftCommit,
  PbftMessage,
  PbftPrepare,
  PbftReply,
  PbftRequest,
  PrePrepare,
} from '../protocols/pbft/messages.ts';
export { ballotsIn } from '../protocols/pbft/evidence.ts';
export type {
  Candidate,
  Evidence,
  EvidenceContext,
  EvidenceNotice,
  EvidencePart,
  EvidenceState,
  Gossip,
  Outgoing,
} from '../protocols/pbft/evidence.ts';
export type { PbftContext, PbftPart, PbftParts } from '../protocols/pbft/parts.ts';
export type { PbftClientState, PbftConfig, PbftState } from '../protocols/pbft/state.ts';
export { replicasOf, subsetsOf } from '../protocols/pbft/threshold/parts.ts';
export type {
  Attack,
  AttackStep,
  ContestedRequest,
  QuorumRange,
  QuorumVerdict,
  SplitWitness,
  SystemModel,
  ThresholdPart,
} from '../protocols/pbft/threshold/parts.ts';
export type {
  Precommit,
  Prevote,
  Proposal,
  Step,
  TendermintMessage,
  TendermintVote,
  Timeout,
} from '../protocols/tendermint/messages.ts';
export type { TendermintContext, TendermintPart, TendermintParts } from '../protocols/tendermint/parts.ts';
export type { TendermintConfig, ValidatorState } from '../protocols/tendermint/state.ts';
export { votingPower } from '../protocols/tendermint/parts.ts';
export type { ChangeReply, ChangeRequest, MembershipContext, MembershipPart } from '../protocols/membership/parts.ts';
export type { Configuration, MembershipEntry, MembershipState } from '../protocols/membership/state.ts';
export type {
  NewView,
  PreparedCertificate,
  StableCheckpoint,
  ViewChange,
  ViewPrePrepare,
} from '../protocols/view-change/messages.ts';
export type { Assignment, ViewChangeContext, ViewChangePart } from '../protocols/view-change/parts.ts';
export type { ViewChangeState } from '../protocols/view-change/state.ts';
export type {
  DoViewChange,
  Received,
  Recovery,
  RecoveryResponse,
  StartView,
  StartViewChange,
  VrMessage,
} from '../protocols/viewstamped/messages.ts';
export type { VrContext, VrPart } from '../protocols/viewstamped/parts.ts';
export type { VrState } from '../protocols/viewstamped/state.ts';
export type {
  Expire,
  LockCommand,
  LockEntry,
  LockRequest,
  LockResult,
  StorageRead,
  StorageReply,
  StorageWrite,
} from '../protocols/lock-service/messages.ts';
export type { LockServicePart, LockState, StorageState } from '../protocols/lock-service/parts.ts';
export type { Signed, Signer, SigningContext } from '../harness/node/signing.ts';
export { countCopy as $countCopy, countIteration as $countIteration } from '../harness/cluster/step-limits.ts';
