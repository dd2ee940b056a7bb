import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import {
  commandOf,
  emptyHistory,
  matchesOutcome,
  isSuperseded,
  isComplete,
  outcomeText,
  type CommittedHistory,
  recordSnapshots,
  recordCommits,
  recordApplied,
} from './committed-history.ts';
import type { ApplyTypes } from './apply-state.ts';
import { commandSubject } from './subjects.ts';

/**
 * Checks that an ok reply is sent only for a committed command, and carries the result that the command has in the
 * committed log. If the command occurs several times, any of its results is allowed. Replies are not checked once a
 * later request of the same client has been executed.
 */
export const clientReplyChecker = defineChecker<ApplyTypes, CommittedHistory>({
  id: 'ANSWER',
  name: 'A client gets the result of its own command, and only after that command is committed',
  source: 'Raft §5.3, §8',
  initial: emptyHistory,
  onBegin: recordSnapshots,
  onStep: recordCommits,
  onApply: recordApplied,
  onClientReply(history, effect, node) {
    const { request, reply } = effect;
    const command = commandOf(request);
    if (command === undefined || (reply as { readonly ok?: unknown } | null)?.ok !== true) return history;
    // A missing match is no violation if the history has gaps, because a snapshot may contain the command.
    const executions = history.executed.filter((executed) => isEqual(executed.command, command));
    if (
      executions.some(({ outcome }) => matchesOutcome(reply, outcome)) ||
      isSuperseded(history, command) ||
      !isComplete(history)
    )
      return history;
    const [first] = executions;
    if (!first) {
      return new Broken({
        summary: `${node} replied ok to its client for ${canonicalText(command)}, but that command is not committed`,
        got: canonicalText(reply),
        expected: 'an ok reply only for a command that is committed and applied',
        nodes: [node],
        subjects: [commandSubject(command)],
      });
    }
    return new Broken({
      summary: `${node} gave its client a result for ${canonicalText(command)}, but no log entry with that command produced this result`,
      got: canonicalText(reply),
      expected: outcomeText(first.outcome),
      nodes: [node],
      subjects: [commandSubject(command)],
      wrong: wrong.effect(effect, first.outcome !== 'any' && first.outcome.ok ? 'value' : 'ok'),
    });
  },
});
