import { canonicalText } from '../../../harness/kernel/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { Index } from '../state.ts';
import {
  emptyHistory,
  matchesOutcome,
  outcomeText,
  recordSnapshots,
  recordCommits,
  recordApplied,
  type ApplyTypes,
  type ApplyState,
  type CommittedHistory,
  type ExecutedCommand,
} from './committed-history.ts';
import { commandSubject } from './subjects.ts';

/**
 * Checks each applied command's result against a sequential execution of the committed log, on every server and after
 * restarts. A duplicate request (same clientId and seq) must return its original result without being executed again.
 *
 * If commands carry a clientId, use this checker only with nodes that have sessions (task 7 onwards).
 */
export const applyResultChecker = defineChecker<ApplyTypes, CommittedHistory>({
  id: 'RESULT',
  name: 'Every server executes the same log, each command once',
  source: 'Raft §2, §5.3, §8',
  initial: emptyHistory,
  onBegin: recordSnapshots,
  onStep: recordCommits,
  onApply(history, applied, node) {
    const updated = recordApplied(history, applied);
    const executed = updated.executed[applied.index - 1];
    // The expected result is unknown if a snapshot hides earlier entries. State Machine Safety reports wrong entries.
    if (!executed || matchesOutcome(applied.result, executed.outcome)) return updated;
    const { clientId, seq } = executed.command;
    const isSameRequest = ({ command }: ExecutedCommand): boolean =>
      command.clientId === clientId && command.seq === seq;
    const first =
      clientId === undefined || seq === undefined ? applied.index : updated.executed.findIndex(isSameRequest) + 1;
    const reason =
      first < applied.index
        ? `it is the same request as entry ${first}, so it must repeat that entry's result, “${outcomeText(executed.outcome)}”`
        : 'the expected one follows from the entries before it';
    return new Broken({
      summary: `${node} applied entry ${applied.index}, ${canonicalText(executed.command)}, and got the wrong result; ${reason}`,
      got: canonicalText(applied.result),
      expected: outcomeText(executed.outcome),
      nodes: [node],
      subjects: [commandSubject(executed.command)],
      wrong: wrong.effect(applied, 'result'),
    });
  },
});

/** For each value of lastApplied, the state of the first server that reached it. */
type StatesByIndex = Readonly<
  Record<Index, { readonly digest: string; readonly sessions: string; readonly node: string }>
>;

/**
 * Checks that servers with the same lastApplied have equal state machines and client sessions. Compares only when
 * lastApplied changes, because code may update it at the end of a batch.
 */
export const replicaConsistency = defineChecker<ApplyTypes, StatesByIndex>({
  id: 'REPLICAS',
  name: 'Applying the same log produces the same state machine and sessions',
  source: 'Raft §2, §7, §8',
  initial: {},
  onStep(seen, { node, after, changed, digest }) {
    if (!changed.includes('lastApplied') || digest === undefined) return seen;
    const index = after.lastApplied;
    const sessions = serializeSessions(after.sessions);
    const known = seen[index];
    if (!known) return index === 0 ? seen : { ...seen, [index]: { digest, sessions, node } };
    if (known.digest === digest && known.sessions === sessions) return seen;
    const differingPart = known.digest === digest ? 'client sessions' : 'machines';
    const isSameNode = known.node === node;
    return new Broken({
      summary: isSameNode
        ? `${node} applied the entries up to ${index} again, but its ${differingPart} differ between the first and the second run`
        : `${known.node} and ${node} both applied the entries up to ${index}, and their ${differingPart} differ`,
      got: known.digest === digest ? sessions : digest,
      expected: `as ${isSameNode ? 'before' : `at ${known.node}`}: ${known.digest === digest ? known.sessions : known.digest}`,
      nodes: isSameNode ? [node] : [known.node, node],
      wrong: { ...wrong.state(known.digest === digest ? 'sessions' : 'machine'), node },
    });
  },
});

const EMPTY_CONTAINERS = new Set(['{}', '[]', 'Map{}', 'Set{}']);

/** Serializes sessions, omitting empty containers: a mere lookup may create one on a single server. */
function serializeSessions(sessions: ApplyState['sessions']): string {
  const all = Object.entries(sessions);
  const filled = all.filter(([, session]) => !EMPTY_CONTAINERS.has(canonicalText(session)));
  return canonicalText(filled.length === all.length ? sessions : Object.fromEntries(filled));
}
