import type { Milliseconds, NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes } from '../trace-types.ts';
import { isNack, randomWait } from './random-wait.ts';

interface CheckerState {
  /** When each proposer started its latest ballot. */
  readonly startedAt: Readonly<Record<NodeId, Milliseconds>>;
  /** The time between a proposer's two latest ballots. */
  readonly waitMs: Milliseconds | null;
  /** The proposers whose latest accept request was rejected. */
  readonly rejected: readonly NodeId[];
  /** The proposers that have retried in turn after a rejection, since the wait last differed. */
  readonly turns: readonly NodeId[];
}

/** Each proposer is preempted twice, so the run visibly repeats itself. */
const DUEL_LENGTH = 4;

/**
 * Stops a run in which two proposers preempt each other in turn, always after the same wait. Random waits can be equal
 * by chance, so use this only to illustrate a failure of `randomWait`.
 */
export const duel = defineChecker<PaxosTypes, CheckerState>({
  id: randomWait.id,
  name: randomWait.name,
  source: randomWait.source,
  initial: { startedAt: {}, waitMs: null, rejected: [], turns: [] },
  onStep: (memory, { node, at, after, changed }) =>
    changed.includes('ballot') && 'ballot' in after && after.ballot !== null ? recordBallot(memory, node, at) : memory,
  onReply: (memory, { to, request, reply }) =>
    request.type === 'accept' && isNack(reply) && !memory.rejected.includes(to)
      ? { ...memory, rejected: [...memory.rejected, to] }
      : memory,
});

function recordBallot(memory: CheckerState, node: NodeId, at: Milliseconds): CheckerState | Broken {
  const previous = memory.startedAt[node];
  const startedAt = { ...memory.startedAt, [node]: at };
  if (previous === undefined) return { ...memory, startedAt };
  const waitMs = at - previous;
  const rejected = memory.rejected.filter((other) => other !== node);
  const isRepetition = (memory.waitMs ?? waitMs) === waitMs && memory.turns.at(-1) !== node;
  const turns = memory.rejected.includes(node) ? [...(isRepetition ? memory.turns : []), node] : [];
  if (turns.length < DUEL_LENGTH) return { startedAt, waitMs, rejected, turns };
  const rivals = [...new Set(turns)].sort();
  return new Broken({
    summary: `${rivals.join(' and ')} have preempted each other ${turns.length} times in turn, and each retries every ${waitMs} ms`,
    got: 'the same wait before every retry',
    expected: 'a wait that depends on ctx.random()',
    nodes: rivals,
    wrong: { ...wrong.action('timer', { name: 'retry' }), node },
  });
}
