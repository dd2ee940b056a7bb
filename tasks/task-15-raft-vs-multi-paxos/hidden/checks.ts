import { isEqual } from '#harness/suite';
import type { LabEvent, Plain, RunTrace } from '#tasks/task-15-raft-vs-multi-paxos';

/** Throws if a hand-written trace could not happen. Learners read these traces as runs of the protocols. */
export function assertPossibleRun(name: string, { events, servers }: RunTrace): void {
  for (const [i, event] of events.entries()) {
    const problem = findProblem(event, events.slice(0, i), servers.length);
    if (problem !== undefined) throw new Error(`Event ${i} of the trace “${name}” is impossible: ${problem}.`);
  }
}

const fieldsOf = (message: unknown) => message as Readonly<Record<string, Plain>>;

function findProblem(event: LabEvent, earlier: readonly LabEvent[], serverCount: number): string | undefined {
  const node = event.kind === 'sent' ? event.from : event.node;
  const has = (kind: 'crashed' | 'elected'): boolean => earlier.some((one) => one.kind === kind && one.node === node);
  const hasMajority = (from: number, flag: string, type: string): boolean => {
    const replies = earlier.slice(from).flatMap((one) => (one.kind === 'sent' && one.to === node ? [one] : []));
    const positive = replies.filter(({ message }) => fieldsOf(message)[flag] || fieldsOf(message)['type'] === type);
    return new Set([node, ...positive.map((reply) => reply.from)]).size > serverCount / 2;
  };
  if (event.at < (earlier.at(-1)?.at ?? 0)) return 'time runs backwards';
  if (has('crashed')) return `${node} has crashed`;
  switch (event.kind) {
    case 'elected': {
      const previous = earlier.findLastIndex(({ kind }) => kind === 'elected');
      return hasMajority(previous + 1, 'voteGranted', 'promise') ? undefined : `no majority has elected ${node}`;
    }
    case 'answered': {
      const asked = earlier.findIndex((one) => one.kind === 'asked' && one.entry === event.entry && one.node === node);
      if (asked < 0) return `${node} has not got this request`;
      return !event.ok || hasMajority(asked, 'success', 'accepted') ? undefined : 'no majority has the entry';
    }
    case 'sent': {
      const { message, request } = event;
      if (request && !earlier.some((one) => one.kind === 'sent' && one.to === node && isEqual(one.message, request)))
        return `${node} has not got this request`;
      const { type } = fieldsOf(message);
      return (type === 'AppendEntries' || type === 'accept') && !has('elected') ? `${node} is no leader` : undefined;
    }
    default:
      return undefined;
  }
}
