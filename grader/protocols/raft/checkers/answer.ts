import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { Command, RaftState } from '../state.ts';
import {
  commandOf,
  emptyHistory,
  matchesOutcome,
  isSuperseded,
  isComplete,
  outcomeText,
  recordSnapshots,
  recordCommits,
  recordApplied,
  type ApplyTypes,
  type CommittedHistory,
} from './committed-history.ts';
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

interface CheckerState {
  readonly history: CommittedHistory;
  /** The highest seq that each client has sent. It no longer waits for replies to lower ones. */
  readonly latestSeq: ReadonlyMap<string, number>;
  /** For the text of each command, how many of its requests have not been answered with `not-leader`. */
  readonly accepted: ReadonlyMap<string, number>;
  /** The commands whose requests were all answered with `not-leader`, and the server that did so last. */
  readonly deniedBy: ReadonlyMap<string, NodeId>;
}

/**
 * Checks the replies that `ANSWER` ignores. A command that only got `not-leader` must never be committed. Any other
 * error but `unknown` must be the state machine's rejection of a committed command.
 */
export const justifiedRejections = defineChecker<ApplyTypes, CheckerState>({
  id: 'REFUSAL',
  name: 'A command is reported as failed only if it has no effect',
  source: 'Raft §5.3, §8',
  initial: { history: emptyHistory, latestSeq: new Map(), accepted: new Map(), deniedBy: new Map() },
  onBegin(memory, begin) {
    const inherited = Object.values(begin.states).flatMap((state) => (state as Partial<RaftState>).log ?? []);
    const accepted = new Map(inherited.map(({ command }) => [canonicalText(command), 1]));
    return { ...memory, history: recordSnapshots(memory.history, begin), accepted };
  },
  onApply: (memory, effect) => withHistory(memory, recordApplied(memory.history, effect)),
  onStep(memory, step) {
    const next = step.event.kind === 'client' ? withRequest(memory, commandOf(step.event.message)) : memory;
    return withHistory(next, recordCommits(next.history, step));
  },
  onClientReply(memory, { request, reply }, node) {
    const command = commandOf(request);
    if (command && errorOf(reply) === 'not-leader') return withDenial(memory, command, node);
    if (!command || !isRejection(reply) || isJustified(memory, command, reply)) return memory;
    return new Broken({
      summary: `${node} did not reply ok to ${canonicalText(command)}, although the state machine has not rejected that command`,
      got: canonicalText(reply),
      expected: 'the result of its entry, or the error "unknown" after stepping down',
      nodes: [node],
    });
  },
});

function withHistory(memory: CheckerState, history: CommittedHistory): CheckerState | Broken {
  if (history === memory.history) return memory;
  return checkDenials({ ...memory, history }, memory.history.executed.length);
}

function withDenial(memory: CheckerState, command: Command, node: NodeId): CheckerState | Broken {
  const text = canonicalText(command);
  const count = (memory.accepted.get(text) ?? 1) - 1;
  const next = { ...memory, accepted: new Map(memory.accepted).set(text, count) };
  return count > 0 ? next : checkDenials({ ...next, deniedBy: new Map(memory.deniedBy).set(text, node) }, 0);
}

/** Checks the committed commands from this position on. */
function checkDenials(memory: CheckerState, from: number): CheckerState | Broken {
  if (memory.deniedBy.size === 0) return memory;
  for (const { command } of memory.history.executed.slice(from)) {
    const text = canonicalText(command);
    const node = memory.accepted.get(text) === 0 ? memory.deniedBy.get(text) : undefined;
    if (node === undefined) continue;
    return new Broken({
      summary: `${node} replied not-leader to ${text}, but that command is committed`,
      got: 'the error "not-leader", which promises that the command will never take effect',
      expected: 'the result of its entry, or the error "unknown" after stepping down',
      nodes: [node],
      subjects: [commandSubject(command)],
      wrong: { ...wrong.action('reply', { error: 'not-leader' }), node },
    });
  }
  return memory;
}

function withRequest(memory: CheckerState, command: Command | undefined): CheckerState {
  if (!command) return memory;
  const { clientId, seq } = command;
  const text = canonicalText(command);
  const next = { ...memory, accepted: new Map(memory.accepted).set(text, (memory.accepted.get(text) ?? 0) + 1) };
  if (clientId === undefined || seq === undefined || seq <= (memory.latestSeq.get(clientId) ?? -1)) return next;
  return { ...next, latestSeq: new Map(memory.latestSeq).set(clientId, seq) };
}

function errorOf(reply: unknown): unknown {
  return (reply as { readonly error?: unknown } | null | undefined)?.error;
}

function isRejection(reply: unknown): boolean {
  return (reply as { readonly ok?: unknown } | null | undefined)?.ok !== true && errorOf(reply) !== 'unknown';
}

function isJustified({ history, latestSeq }: CheckerState, command: Command, reply: unknown): boolean {
  const { clientId = '', seq = Infinity } = command;
  return (
    seq < (latestSeq.get(clientId) ?? seq) ||
    !isComplete(history) ||
    history.executed.some((executed) => matchesOutcome(reply, executed.outcome) && isEqual(executed.command, command))
  );
}
