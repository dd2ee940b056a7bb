/**
 * What must have happened between a request's first arrival at any server and the first time that its entry is applied.
 * These conditions are necessary for a commit in every design, so a run need not go on until the entry is lost.
 */
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { Broken } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import type { Index, Term } from '../raft/state.ts';
import { requestIn } from './presentation/applies.ts';
import type { WholeRaftTypes } from './trace-types.ts';

export const COMMITMENT = {
  id: 'COMMIT',
  name: 'Commitment',
  statement: 'A leader commits an entry only after a majority of the servers has stored it',
  source: 'Raft §5.3, Fig. 2',
} as const;

interface Leadership {
  readonly leader: NodeId;
  readonly term: Term;
}

interface Arrival {
  readonly seq: number;
  /** Counts the requests of all clients, from 1. */
  readonly number: number;
  readonly newestLeadership: Leadership | null;
}

interface ServerHistory {
  readonly highestTerm: Term;
  /** How many requests had arrived when the server last received anything, and when it last finished a write. */
  readonly received: number;
  readonly wrote: number;
}

interface Memory {
  readonly servers: Readonly<Record<NodeId, ServerHistory>>;
  /** The first arrival of each client's latest request. */
  readonly arrivals: Readonly<Record<string, Arrival>>;
  readonly arrivalCount: number;
  readonly newestLeadership: Leadership | null;
  readonly highestApplied: Index;
}

function withRaisedField(memory: Memory, node: NodeId, field: keyof ServerHistory, value: number): Memory {
  const server = memory.servers[node];
  if (!server || value <= server[field]) return memory;
  return { ...memory, servers: { ...memory.servers, [node]: { ...server, [field]: value } } };
}

function withArrival(memory: Memory, message: unknown): Memory {
  const { clientId, seq } = requestIn(message) ?? {};
  if (typeof clientId !== 'string' || typeof seq !== 'number') return memory;
  if (seq <= (memory.arrivals[clientId]?.seq ?? -1)) return memory;
  const arrival = { seq, number: memory.arrivalCount + 1, newestLeadership: memory.newestLeadership };
  return { ...memory, arrivalCount: arrival.number, arrivals: { ...memory.arrivals, [clientId]: arrival } };
}

function recordStep(memory: Memory, { node, event, after }: StepEvent<WholeRaftTypes>): Memory {
  if (isClient(node)) return memory;
  let next = withRaisedField(memory, node, 'highestTerm', after.$status?.term ?? 0);
  // Expect no disk write until the learner implements `durableFields`. The first restart reports that stub.
  if (after.$durable?.length === 0) next = withRaisedField(next, node, 'wrote', Infinity);
  if (event.kind === 'client' || (event.kind === 'message' && isClient(event.from)))
    next = withArrival(next, event.message);
  return event.kind === 'client' || 'from' in event ? withRaisedField(next, node, 'received', next.arrivalCount) : next;
}

/** Returns undefined for a no-op, and for an entry in which the request can't be recognized. */
function arrivalOf({ arrivals }: Memory, entry: unknown): Arrival | undefined {
  const { clientId, seq } = requestIn(entry) ?? {};
  const arrival = typeof clientId === 'string' ? arrivals[clientId] : undefined;
  return arrival?.seq === seq ? arrival : undefined;
}

const INACTIVITY = { received: 'received no message', wrote: 'finished no write to disk' } as const;
type Activity = keyof typeof INACTIVITY;

/** The applying server always counts, because it may hold back its replies until its own write. */
function findMinority(
  { servers }: Memory,
  arrival: Arrival,
  node: NodeId,
  index: Index,
  activity: Activity,
): Broken | undefined {
  const all = Object.keys(servers);
  const lacking = all.filter((server) => server !== node && (servers[server]?.[activity] ?? 0) < arrival.number);
  if (2 * lacking.length < all.length) return undefined;
  return new Broken({
    summary: `${node} applied entry ${index} before a majority stored it`,
    got: `${lacking.join(', ')} ${INACTIVITY[activity]} after the entry's request reached the cluster`,
    expected: `${(all.length >> 1) + 1} of the ${all.length} servers store an entry before it is applied`,
    nodes: [node],
  });
}

/** A leader's voters are a majority, and accept no entries in an earlier term from then on. */
function findEndedTerm({ servers }: Memory, arrival: Arrival, node: NodeId, index: Index): Broken | undefined {
  const ownTerm = servers[node]?.highestTerm ?? 0;
  if (!arrival.newestLeadership || ownTerm >= arrival.newestLeadership.term) return undefined;
  const { leader, term } = arrival.newestLeadership;
  return new Broken({
    summary: `${node} applied entry ${index} in term ${ownTerm}, but ${leader} had won term ${term} before the entry's request arrived`,
    got: `a new entry is committed in term ${ownTerm}`,
    expected: `no such commit, because the majority that elected ${leader} rejects the messages of earlier terms`,
    nodes: [node, leader],
  });
}

function commitChecker(activities: readonly Activity[]) {
  return defineChecker<WholeRaftTypes, Memory>({
    ...COMMITMENT,
    initial: { servers: {}, arrivals: {}, arrivalCount: 0, newestLeadership: null, highestApplied: 0 },
    onBegin(memory, { states }) {
      const servers = Object.keys(states).filter((node) => !isClient(node));
      const history = { highestTerm: 0, received: 0, wrote: 0 };
      return { ...memory, servers: Object.fromEntries(servers.map((node) => [node, history])) };
    },
    onStep: recordStep,
    onWritten: (memory, { node }) => withRaisedField(memory, node, 'wrote', memory.arrivalCount),
    onDecide: (memory, { value: { $leads: term } }, leader) =>
      term > (memory.newestLeadership?.term ?? 0) ? { ...memory, newestLeadership: { leader, term } } : memory,
    onApply(memory, { index, entry }, node) {
      if (index <= memory.highestApplied) return memory;
      const arrival = arrivalOf(memory, entry.$entry);
      const violation =
        arrival &&
        (activities.map((activity) => findMinority(memory, arrival, node, index, activity)).find(Boolean) ??
          findEndedTerm(memory, arrival, node, index));
      return violation ?? { ...memory, highestApplied: index };
    },
  });
}

export const committed = commitChecker(['received']);
/** Replaces `committed` once the lesson has asked for a durable log. */
export const committedOnDisk = commitChecker(['received', 'wrote']);
