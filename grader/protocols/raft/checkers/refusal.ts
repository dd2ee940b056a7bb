import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { ClientCommand } from '../messages.ts';
import type { Command } from '../state.ts';
import {
  emptyHistory,
  isComplete,
  matchesOutcome,
  type CommittedHistory,
  recordSnapshots,
  recordCommits,
  recordApplied,
} from './committed-history.ts';
import type { ApplyTypes } from './apply-state.ts';

interface CheckerState {
  readonly history: CommittedHistory;
  /** The highest seq that each client has sent. It no longer waits for replies to lower ones. */
  readonly latestSeq: ReadonlyMap<string, number>;
}

/**
 * Checks the replies that `ANSWER` ignores. Apart from `unknown` and `not-leader`, a reply that is not ok must be the
 * state machine's rejection of a committed command.
 */
export const justifiedRejections = defineChecker<ApplyTypes, CheckerState>({
  id: 'REFUSAL',
  name: 'A command is reported as failed only if the state machine rejected it',
  source: 'Raft §5.3, §8',
  initial: { history: emptyHistory, latestSeq: new Map() },
  onBegin: (memory, begin) => withHistory(memory, recordSnapshots(memory.history, begin)),
  onApply: (memory, effect) => withHistory(memory, recordApplied(memory.history, effect)),
  onStep(memory, step) {
    const next = withHistory(memory, recordCommits(memory.history, step));
    return step.event.kind === 'client' ? withRequest(next, commandOf(step.event.message)) : next;
  },
  onClientReply(memory, { request, reply }, node) {
    const command = commandOf(request);
    if (!command || !isRejection(reply) || isJustified(memory, command, reply)) return memory;
    return new Broken({
      summary: `${node} did not reply ok to ${canonicalText(command)}, although the state machine has not rejected that command`,
      got: canonicalText(reply),
      expected: 'the result of its entry, or the error "unknown" after stepping down',
      nodes: [node],
    });
  },
});

function withHistory(memory: CheckerState, history: CommittedHistory): CheckerState {
  return history === memory.history ? memory : { ...memory, history };
}

function commandOf(request: unknown): Command | undefined {
  return (request as Partial<ClientCommand> | null | undefined)?.command;
}

function withRequest(memory: CheckerState, { clientId, seq }: Partial<Command> = {}): CheckerState {
  if (clientId === undefined || seq === undefined || seq <= (memory.latestSeq.get(clientId) ?? -1)) return memory;
  return { ...memory, latestSeq: new Map(memory.latestSeq).set(clientId, seq) };
}

function isRejection(reply: unknown): boolean {
  const { ok, error } = (reply ?? {}) as { readonly ok?: unknown; readonly error?: unknown };
  return ok !== true && error !== 'unknown' && error !== 'not-leader';
}

function isJustified({ history, latestSeq }: CheckerState, command: Command, reply: unknown): boolean {
  const { clientId = '', seq = Infinity } = command;
  return (
    seq < (latestSeq.get(clientId) ?? seq) ||
    !isComplete(history) ||
    history.executed.some((executed) => matchesOutcome(reply, executed.outcome) && isEqual(executed.command, command))
  );
}
