import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { Broken } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import type { Command } from '../raft/state.ts';
import { describeStatus, formatLog } from './presentation.ts';
import { vrRules } from './rules.ts';
import type { VrTypes } from './state.ts';

/** An operation, and the replica and view in which it was first seen to be committed. */
interface Committed {
  readonly command: Command;
  readonly by: NodeId;
  readonly view: number;
}

const WATCHED_FIELDS = new Set(['view', 'status', 'log', 'commitNumber']);

const operationKept = defineChecker<VrTypes, readonly Committed[]>({
  ...vrRules.survival,
  initial: [],
  onStep(committed, { node, after, changed }) {
    if (!changed.some((field) => WATCHED_FIELDS.has(field))) return committed;
    const { view, status, log, commitNumber } = after;
    const at = committed.findIndex(
      (known, i) => (i < commitNumber || (status === 'normal' && view > known.view)) && !isEqual(log[i], known.command),
    );
    const lost = committed[at];
    if (lost)
      return new Broken({
        summary: `${node} is in view ${view} but lacks operation ${at + 1}, which ${lost.by} committed in view ${lost.view}`,
        got: `log ${formatLog(log)}`,
        expected: `a log that starts with ${formatLog(committed.slice(0, at + 1).map(({ command }) => command))}`,
        nodes: [...new Set([lost.by, node])],
        subjects: [
          {
            name: `operation ${at + 1}`,
            read: (state) => isEqual((state['log'] as readonly Command[])[at], lost.command) || undefined,
          },
        ],
        wrong: { ...wrong.state('log', at), node },
      });
    const added = log.slice(committed.length, commitNumber).map((command) => ({ command, by: node, view }));
    return added.length === 0 ? committed : [...committed, ...added];
  },
});

const recoverFirst = defineChecker<VrTypes, null>({
  ...vrRules.abstention,
  initial: null,
  onStep(memory, { node, event, before, after, changed }) {
    if (before.status !== 'recovering' || !changed.includes('status')) return memory;
    const learnedOfRestart = changed.includes('crashVector') && after.status === 'normal';
    // Forgetting a restarted replica's response can also complete a recovery.
    if (learnedOfRestart || (event.kind === 'message' && event.message.type === 'RecoveryResponse')) return memory;
    return new Broken({
      summary: `${node} lost its state in a crash, and rejoins before completing recovery`,
      got: describeStatus(after),
      expected: 'status recovering, until it has f + 1 responses',
      nodes: [node],
      wrong: wrong.state('status'),
    });
  },
});

export const vrCheckers = { 'RECOVER-FIRST': recoverFirst, 'OPERATION-KEPT': operationKept } as const;
