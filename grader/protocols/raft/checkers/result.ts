import { canonicalText } from '../../../harness/kernel/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import {
  emptyHistory,
  matchesOutcome,
  outcomeText,
  type CommittedHistory,
  type ExecutedCommand,
  recordSnapshots,
  recordCommits,
  recordApplied,
} from './committed-history.ts';
import type { ApplyTypes } from './apply-state.ts';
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
