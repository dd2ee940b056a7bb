import { isClient, type NodeId } from '../../../harness/node/node.ts';
import { clientReplyChecker, justifiedRejections } from './answer.ts';
import { applyOrder } from './apply-order.ts';
import { commitMonotonic } from './commit-monotonic.ts';
import { isRaftStep } from './committed-history.ts';
import { compactionMonotonic, snapshotCoverage } from './compaction.ts';
import { clientOutcomes, definiteErrors } from './client-outcomes.ts';
import { durability, termDurability } from './durability.ts';
import { electionSafety, oneVote } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { commitMajority } from './majority.ts';
import { matchMonotonic, replicationProgress } from './replication-progress.ts';
import { matchSoundness } from './match-soundness.ts';
import { leaderNoOp } from './leader-no-op.ts';
import { randomTimeouts } from './random-timeouts.ts';
import { readIndex } from './read-index.ts';
import { replicaConsistency, applyResultChecker } from './execution.ts';
import { replyShape } from './reply-shape.ts';
import { roles } from './roles.ts';
import { linearizability } from '../../../harness/checkers/linearizability/fold.ts';
import { confirmedWrites } from './confirmed-writes.ts';
import { serverLinearizability } from './server-linearizability.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import type { Checker } from '../../../harness/trace/checker.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import type { BeginEvent } from '../../../harness/trace/typed-events.ts';

/**
 * Raft's invariants, keyed by the names that scenarios use. If one step violates several, the first is reported, so
 * causes come before their consequences.
 */
const invariants = {
  ROLES: raftStepsOnly(roles),
  'MATCH-SOUND': matchSoundness,
  'MATCH-MONO': raftStepsOnly(matchMonotonic),
  PROGRESS: raftStepsOnly(replicationProgress),
  DUR: durability,
  'TERM-DUR': termDurability,
  'RANDOM-TIMEOUT': randomTimeouts,
  'COMMIT-MONO': raftStepsOnly(commitMonotonic),
  SNAPSHOT: snapshotCoverage,
  'CUT-MONO': raftStepsOnly(compactionMonotonic),
  'NO-OP': raftStepsOnly(leaderNoOp),
  LAO: raftStepsOnly(leaderAppendOnly),
  LM: raftStepsOnly(logMatching),
  MAJORITY: raftStepsOnly(commitMajority),
  'ONE-VOTE': raftStepsOnly(oneVote),
  ES: raftStepsOnly(electionSafety),
  LC: raftStepsOnly(leaderCompleteness),
  SMS: raftStepsOnly(stateMachineSafety),
  'APPLY-ORDER': applyOrder,
  'READ-INDEX': raftStepsOnly(readIndex),
  RESULT: applyResultChecker,
  REPLICAS: replicaConsistency,
  ANSWER: clientReplyChecker,
  REFUSAL: justifiedRejections,
  REPLIES: replyShape,
} as const satisfies Record<string, Checker>;

/** Checkers of client-visible behaviour, for clusters with client nodes. */
const clientCheckers = {
  DEFINITE: definiteErrors,
  OUTCOME: clientOutcomes,
  LIN: linearizability(),
  'CONFIRMED-WRITES': confirmedWrites,
  'SERVER-LIN': serverLinearizability,
};

/** All Raft checkers. The server invariants are wrapped to ignore client nodes. */
export const raftCheckers: Readonly<Record<keyof typeof invariants | keyof typeof clientCheckers, Checker>> = {
  ...(Object.fromEntries(Object.entries(invariants).map(([id, checker]) => [id, ignoreClients(checker)])) as Record<
    keyof typeof invariants,
    Checker
  >),
  ...clientCheckers,
};

/** Makes a checker skip Multi-Paxos steps, which have no terms or log. A course's Multi-Paxos suite may name it. */
function raftStepsOnly(checker: Checker): Checker {
  return {
    ...checker,
    step: (memory, event) => (event.kind === 'step' && !isRaftStep(event) ? memory : checker.step(memory, event)),
  };
}

function ignoreClients(checker: Checker): Checker {
  return {
    ...checker,
    step: (memory, event) =>
      isClientEvent(event) ? memory : checker.step(memory, event.kind === 'begin' ? withoutClientStates(event) : event),
  };
}

/** Reads the property directly because the `in` operator is too slow on this hot path. */
function isClientEvent(event: TraceEvent): boolean {
  const { node } = event as { readonly node?: NodeId };
  return node !== undefined && isClient(node);
}

function withoutClientStates(begin: BeginEvent): TraceEvent {
  return { ...begin, states: Object.fromEntries(Object.entries(begin.states).filter(([id]) => !isClient(id))) };
}
