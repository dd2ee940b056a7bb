import { isRecord } from '../../../harness/kernel/plain.ts';
import type { Milliseconds, NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { PaxosTypes } from '../trace-types.ts';

interface CheckerState {
  /** The proposers that have received a nack. */
  readonly rejected: readonly NodeId[];
  /** The time of each rejected proposer's next prepare. */
  readonly retriedAt: Readonly<Record<NodeId, Milliseconds>>;
}

/**
 * The most equal waits that pass as chance. More are very unlikely, even with only two possible values. Task 11's suite
 * has the same limit.
 */
const EQUAL_WAITS_MAX = 20;

/**
 * Checks that rejected proposers don't all retry at the same moment. It can only fail if over `EQUAL_WAITS_MAX` of them
 * start together and all delays are constant.
 */
export const randomWait = defineChecker<PaxosTypes, CheckerState>({
  id: 'RANDOM-WAIT',
  name: 'A rejected proposer waits for a random time before it retries',
  source: 'Paxos Made Simple §2.4',
  initial: { rejected: [], retriedAt: {} },
  onStep: (memory, { node, event }) =>
    event.kind === 'reply' && isNack(event.reply)
      ? { ...memory, rejected: [...new Set(memory.rejected).add(node)] }
      : memory,
  onSend: (memory, { message }, node, at) => (message.type === 'prepare' ? recordPrepare(memory, node, at) : memory),
});

export function isNack(reply: unknown): boolean {
  return isRecord(reply) && reply['type'] === 'nack';
}

function recordPrepare(memory: CheckerState, node: NodeId, at: Milliseconds): CheckerState | Broken {
  if (!memory.rejected.includes(node) || node in memory.retriedAt) return memory;
  const retriedAt = { ...memory.retriedAt, [node]: at };
  const times = Object.values(retriedAt);
  if (times.length <= EQUAL_WAITS_MAX || times.some((time) => time !== at)) return { ...memory, retriedAt };
  return new Broken({
    summary: `${times.length} rejected proposers retry at the same moment, so they can preempt each other again`,
    got: 'the same wait at every proposer',
    expected: 'a wait that depends on ctx.random()',
    nodes: Object.keys(retriedAt).slice(-2),
  });
}
