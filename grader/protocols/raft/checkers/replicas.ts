import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { Index } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { ApplyTypes, ApplyState } from './apply-state.ts';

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
