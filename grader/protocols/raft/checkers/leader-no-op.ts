import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeEvent } from '../../../harness/node/node.ts';
import { entryOf, firstDifference, lastIndexOf, type RaftTypes } from '../trace-types.ts';
import type { Command, Index, LogEntry, Term } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrongEntry } from './subjects.ts';
import { commandOf } from './committed-history.ts';

interface CheckerState {
  /** The commands from the initial logs and from clients, as sorted, distinct canonical texts. */
  readonly requested: readonly string[];
  /** For each term, the index of its leader's no-op. */
  readonly noOpIndexByTerm: Readonly<Record<Term, Index>>;
}

/**
 * Checks that only a leader appends entries that no client requested: at most one per term, in its current term, and it
 * must be a no-op that opens no session.
 */
export const leaderNoOp = defineChecker<RaftTypes, CheckerState>({
  id: 'NO-OP',
  name: 'A new leader appends exactly one no-op',
  source: 'Raft §5.4.2, §8',
  initial: { requested: [], noOpIndexByTerm: {} },
  onBegin: (memory, { states }) =>
    recordCommands(
      memory,
      Object.values(states).flatMap(({ log }) => log.map(({ command }) => command)),
    ),
  onStep(memory, { node, event, before, after, changed }) {
    let next = recordCommands(memory, commandsOf(event));
    if (!changed.includes('log')) return next;
    for (let index = firstDifference(before, after); index <= lastIndexOf(after); index++) {
      const entry = entryOf(after, index);
      if (!entry || next.requested.includes(canonicalText(entry.command))) continue;
      // A follower may receive the leader's no-op through replication.
      if (after.role !== 'leader' && next.noOpIndexByTerm[entry.term] === index) continue;
      const problem =
        after.role === 'leader'
          ? checkNoOp(entry, after.currentTerm, index, next.noOpIndexByTerm)
          : nonLeaderProblem(entry, index);
      if (problem)
        return new Broken({
          ...problem,
          summary: `${node}, ${after.role} in term ${after.currentTerm}, ${problem.summary}`,
          nodes: [node],
          wrong: wrongEntry(after, index, ...(problem.field ? [problem.field] : [])),
        });
      next = { ...next, noOpIndexByTerm: { ...next.noOpIndexByTerm, [entry.term]: index } };
    }
    return next;
  },
});

function recordCommands(memory: CheckerState, commands: readonly unknown[]): CheckerState {
  const texts = commands.map(canonicalText).filter((text) => !memory.requested.includes(text));
  return texts.length === 0 ? memory : { ...memory, requested: [...new Set([...memory.requested, ...texts])].sort() };
}

function commandsOf(event: NodeEvent): readonly unknown[] {
  const command = event.kind === 'client' ? commandOf(event.message) : undefined;
  return command === undefined ? [] : [command];
}

interface Problem {
  readonly summary: string;
  readonly got: string;
  readonly expected: string;
  /** The entry's wrong field. Absent if the entry should not exist. */
  readonly field?: keyof LogEntry;
}

function nonLeaderProblem({ term, command }: LogEntry, index: Index): Problem {
  return {
    summary: `created entry ${index} although it is not the leader`,
    got: `entry ${index} of term ${term}: ${canonicalText(command)}`,
    expected: 'only a leader creates entries',
  };
}

function checkNoOp(
  { term, command }: LogEntry,
  currentTerm: Term,
  index: Index,
  noOpIndexByTerm: CheckerState['noOpIndexByTerm'],
): Problem | undefined {
  const { op, clientId, seq } = (command as Partial<Command> | undefined) ?? {};
  const got = `entry ${index} of term ${term}: ${canonicalText(command)}`;
  if (term !== currentTerm)
    return {
      summary: `added entry ${index} of term ${term}`,
      got,
      expected: `an entry of term ${currentTerm}`,
      field: 'term',
    };
  if (op !== 'noop')
    return {
      summary: `added entry ${index}, which is neither a client's command nor a no-op`,
      got,
      expected: 'a command with op noop',
      field: 'command',
    };
  if (clientId !== undefined && seq !== undefined)
    return {
      summary: `added entry ${index}, which opens a session for a client that doesn't exist`,
      got,
      expected: 'a no-op without clientId and seq',
      field: 'command',
    };
  const first = noOpIndexByTerm[term];
  if (first === undefined || first === index) return undefined;
  return {
    summary: `added a second no-op as entry ${index}, after entry ${first} in the same term`,
    got,
    expected: 'one no-op per term',
  };
}
