/**
 * Checks that a majority has written an entry's request before the entry is applied. A design may store its log in any
 * form, so the check applies only once requests have proved to be visible on its disks.
 */
import { isRecord } from '../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { Broken } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { membersOf } from '../../harness/trace/subject.ts';
import type { Index } from '../raft/state.ts';
import { COMMITMENT } from './commit-checkers.ts';
import { requestIn } from './presentation/applies.ts';
import type { WholeRaftTypes } from './trace-types.ts';

interface Memory {
  readonly servers: readonly NodeId[];
  /** The servers that have ever led. They may store a request outside their logs. */
  readonly leaders: readonly NodeId[];
  readonly lastWrites: Readonly<Record<NodeId, Write | undefined>>;
  readonly hasFollowerStoredRequest: boolean;
  readonly highestApplied: Index;
}

/** Earlier writes count too, because a snapshot may replace an entry before the leader reports it. */
interface Write {
  readonly disk: unknown;
  readonly previous: Write | undefined;
}

type Request = Readonly<Record<string, unknown>>;

/** Without `wanted`, any request counts. Searches from the end, where a log has its newest entries. */
export function hasRequest(value: unknown, wanted?: Request): boolean {
  if (isRecord(value) && 'key' in value && 'clientId' in value)
    return !wanted || (value['clientId'] === wanted['clientId'] && value['seq'] === wanted['seq']);
  return membersOf(value).findLast(([, member]) => hasRequest(member, wanted)) !== undefined;
}

function hasEverStored(last: Write | undefined, request: Request): boolean {
  for (let write = last; write; write = write.previous) if (hasRequest(write.disk, request)) return true;
  return false;
}

/** Returns the servers without the request, if they leave no majority. The applying server always counts as having it. */
function findLacking({ servers, lastWrites }: Memory, request: Request, node: NodeId): readonly NodeId[] | undefined {
  const leaveNoMajority = (lacking: readonly NodeId[]): boolean => 2 * lacking.length >= servers.length;
  const notInLastWrite = servers.filter((server) => !hasRequest(lastWrites[server]?.disk, request));
  const peers = notInLastWrite.filter((server) => server !== node);
  if (notInLastWrite.length === servers.length || !leaveNoMajority(peers)) return undefined;
  const lacking = peers.filter((server) => !hasEverStored(lastWrites[server], request));
  return leaveNoMajority(lacking) ? lacking : undefined;
}

export const storedEntries = defineChecker<WholeRaftTypes, Memory>({
  ...COMMITMENT,
  initial: { servers: [], leaders: [], lastWrites: {}, hasFollowerStoredRequest: false, highestApplied: 0 },
  onBegin: (memory, { states }) => ({ ...memory, servers: Object.keys(states).filter((node) => !isClient(node)) }),
  onStep: (memory, { node, after }) =>
    after.$status?.isLeader && !memory.leaders.includes(node)
      ? { ...memory, leaders: [...memory.leaders, node] }
      : memory,
  onWritten: (memory, { node, disk }) => ({
    ...memory,
    lastWrites: { ...memory.lastWrites, [node]: { disk, previous: memory.lastWrites[node] } },
    hasFollowerStoredRequest: memory.hasFollowerStoredRequest || (!memory.leaders.includes(node) && hasRequest(disk)),
  }),
  onApply(memory, { index, entry }, node) {
    if (index <= memory.highestApplied) return memory;
    const request = memory.hasFollowerStoredRequest ? requestIn(entry.$entry) : undefined;
    const lacking = request && findLacking(memory, request, node);
    if (!lacking) return { ...memory, highestApplied: index };
    return new Broken({
      summary: `${node} applied entry ${index} before a majority stored it`,
      got: `no write of ${lacking.join(' or ')} has contained the entry's request`,
      expected: 'a server acknowledges an entry only once it is on its disk, also if it replaces another entry',
      nodes: [node],
    });
  },
});
