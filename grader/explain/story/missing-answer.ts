import { labelOf, voteOf } from '../diagram/labels.ts';
import { eraRoleOf } from '../diagram/node-state.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId, Message } from '../../harness/node/node.ts';
import { ANSWER_MS } from '../../harness/protocol/stall.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import type { Stall } from '../explain-stall.ts';
import { evidenceOf, lastChangesOf, type StoryEvent } from './evidence.ts';
import type { Timeline } from './timeline.ts';

/** How many of the silent server's last changes are told. */
const CHANGES_MAX = 2;

interface Send {
  readonly event: TraceEvent;
  readonly to: NodeId;
  readonly message: Message;
}

/** Returns the request or vote of a stuck node that a reachable server never answers, and what that server last did. */
export function missingAnswer(timeline: Timeline, { node, peers = [], awaits }: Stall): readonly StoryEvent[] {
  const { events } = timeline;
  const sends = events.flatMap((event): Send[] =>
    event.kind === 'leave' &&
    event.node === node &&
    event.departure.kind === 'send' &&
    peers.includes(event.departure.to)
      ? [{ event, ...event.departure }]
      : [],
  );
  const answerable = sends.filter(({ event }) => event.at <= (events.at(-1)?.at ?? 0) - ANSWER_MS);
  // A trace ends with its last event, which may be long before the deadline if nodes only wait for votes.
  const candidates = answerable.length > 0 ? answerable : sends.filter(({ event }) => voteSlotOf(event));
  const awaited = awaits ?? (candidates.findLast(({ event }) => voteSlotOf(event)) ?? candidates.at(-1))?.message;
  const copies = candidates.filter(({ message }) => isEqual(message, awaited));
  const last = copies.at(-1);
  if (!last) return [];
  const receivers = [...new Set(copies.map(({ to }) => to))];
  if (voteSlotOf(last.event)) return missingVotes(timeline, last, receivers);
  return awaits || getsReplies(events, last.message) ? missingReplies(timeline, node, last, receivers) : [];
}

/** Some messages need no answer, or get one as a message of another type. */
function getsReplies(events: readonly TraceEvent[], { type }: Message): boolean {
  return events.some(
    (event) => event.kind === 'leave' && event.departure.kind === 'reply' && event.departure.request.type === type,
  );
}

function voteSlotOf(event: TraceEvent): string | undefined {
  return event.kind === 'leave' ? voteOf(event, String)?.place : undefined;
}

function missingVotes(
  timeline: Timeline,
  { event, message }: Send,
  receivers: readonly NodeId[],
): readonly StoryEvent[] {
  const slot = voteSlotOf(event);
  const voters = timeline.events.flatMap((other) => ('node' in other && voteSlotOf(other) === slot ? other.node : []));
  const data = timeline.dataBefore();
  const { exemptsLeader } = voteOf(event, String) ?? {};
  const leads = (id: NodeId): boolean => eraRoleOf(data.get(id)?.memory ?? {}, () => 0, id)?.role === 'leads';
  const silent = receivers.filter((id) => !voters.includes(id) && !(exemptsLeader && leads(id)));
  if (silent[0] === undefined) return [];
  return [
    { event, note: `no such ${message.type} is ever sent by ${silent.join(' or ')}` },
    ...evidenceOf(lastChangesOf(timeline, silent[0]).slice(0, CHANGES_MAX)),
  ];
}

function missingReplies(
  { steps, events }: Timeline,
  node: NodeId,
  { event, message }: Send,
  receivers: readonly NodeId[],
): readonly StoryEvent[] {
  const repliers = steps.flatMap((step) =>
    step.node === node && step.event.kind === 'reply' && isEqual(step.event.request, message) ? step.event.from : [],
  );
  const silent = receivers.filter((id) => !repliers.includes(id));
  if (silent.length === 0) return [];
  const arrival = steps.findLast(
    (step) => silent.includes(step.node) && step.event.kind === 'message' && isEqual(step.event.message, message),
  );
  const [label, names] = [labelOf(message, String), silent.join(' or ')];
  const note = arrival ? `no reply to ${label} ever arrives from ${names}` : `${label} never reaches ${names}`;
  if (!arrival) return [{ event, note }];
  // An answer may have been lost, or sent as a message of another type.
  const hasResponded = events
    .slice(events.indexOf(arrival))
    .some(
      (one) => one.kind === 'leave' && one.node === arrival.node && 'to' in one.departure && one.departure.to === node,
    );
  return [
    { event, note },
    { event: arrival, ...(!hasResponded && { isSuspect: true }) },
  ];
}
