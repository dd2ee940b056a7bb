import { multiPaxosView } from '../../multi-paxos/view.ts';
import { raftView } from '../../raft/view.ts';
import type { ProtocolView } from '../../../harness/cluster/scenario.ts';
import { isRecord } from '../../../harness/kernel/plain.ts';
import type { Stack } from '../lab.ts';
import type { StateCopy } from '../../../harness/trace/events.ts';

export const stackNames: Readonly<Record<Stack, string>> = { raft: 'Raft', 'multi-paxos': 'Multi-Paxos' };

/** For each stack (a protocol being compared), the function that finds the current leader from the servers' states. */
export const leaderFinders: Readonly<Record<Stack, ProtocolView['leader']>> = {
  raft: raftView.leader,
  'multi-paxos': multiPaxosView.leader,
};

// Both stacks use the same `role` field and client messages, so the helpers below work for either.

/** Whether the server considers itself leader. */
export function isLeader({ role }: StateCopy): boolean {
  return role === 'leader';
}

/** Builds the client request that submits a command. */
export function requestFor(command: unknown): object {
  return { command };
}

/** Whether a reply to a client reports a commit. */
export function isOkReply(answer: unknown): boolean {
  return isRecord(answer) && answer['ok'] === true;
}
