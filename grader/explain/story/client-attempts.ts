/** Explains a stall by a client whose requests get no result. */
import { isRecord } from '../../harness/kernel/plain.ts';
import { isKvRequest } from '../../harness/node/kv.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { isFaultEvent, type TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { clientRequestsIn } from '../client-requests.ts';
import type { Stall } from '../explain-stall.ts';
import { evidenceOf, lastCrashOf, type StoryEvent } from './evidence.ts';
import { leadingTitleOf, startsLeading } from './leading-title.ts';
import type { Timeline } from './timeline.ts';

/** A client needs some time to find the leader after an election or a fault. */
const SEARCH_MS = 1000;

export interface StalledClient {
  /** Its last attempt, what it did afterwards, and the fault that keeps the attempt from arriving. */
  readonly evidence: readonly StoryEvent[];
  /** The leader, if none of the attempts has gone to it. */
  readonly missed?: Leader;
}

interface Leader {
  readonly node: NodeId;
  /** Absent if the node leads from the start of the run. */
  readonly election: StepEvent | undefined;
}

interface Attempt {
  readonly event: TraceEvent;
  readonly to: NodeId;
}

/** Finds the client at which the run is stuck, or else one that gets no result although a leader is ready for it. */
export function findStalledClient(timeline: Timeline, { node, unanswered }: Stall): StalledClient | undefined {
  if (unanswered !== undefined) return undefined;
  const data = timeline.dataBefore();
  const leader = isClient(node) ? undefined : leaderAtEnd(timeline);
  for (const client of [...data.keys()].filter(isClient)) {
    const attempts = attemptsSinceResult(timeline.events, client);
    const [first, last] = [attempts[0], attempts.at(-1)];
    if (!first || !last) continue;
    if (client !== node && !(leader && couldBeServed(timeline, client, first, last, leader))) continue;
    const isDown = data.get(last.to)?.memory === undefined;
    const obstacle = isDown ? lastCrashOf(timeline, [last.to]) : cutBetween(timeline, client, last.to);
    const evidence = [
      { event: last.event, note: describeAttempts(client, attempts, isDown) },
      ...evidenceOf([timeline.steps.findLast((step) => step.node === client), obstacle]),
    ];
    return { evidence, ...(leader && attempts.every(({ to }) => to !== leader.node) && { missed: leader }) };
  }
  return undefined;
}

/** Of several nodes that claim to lead, returns the one that was elected last. */
function leaderAtEnd(timeline: Timeline): Leader | undefined {
  const leaders = [...timeline.dataBefore()].flatMap(([node, { memory }]) =>
    memory && !isClient(node) && leadingTitleOf(memory, node) !== undefined
      ? [{ node, election: timeline.steps.findLast((step) => step.node === node && startsLeading(step)) }]
      : [],
  );
  return leaders.toSorted((a, b) => (a.election?.at ?? 0) - (b.election?.at ?? 0)).at(-1);
}

/** Whether the client has had time to reach the leader, still wanted a result then, and isn't kept waiting by it. */
function couldBeServed(
  timeline: Timeline,
  client: NodeId,
  first: Attempt,
  last: Attempt,
  { node, election }: Leader,
): boolean {
  const { events } = timeline;
  const calmSinceMs = Math.max(election?.at ?? 0, events.findLast(isFaultEvent)?.at ?? 0);
  const endMs = events.at(-1)?.at ?? 0;
  const hasFinished = events
    .slice(timeline.positionOf(last.event))
    .some((event) => event.kind === 'leave' && event.node === client && event.departure.kind === 'answer');
  return (
    Math.max(calmSinceMs, first.event.at) <= endMs - SEARCH_MS &&
    (!hasFinished || last.event.at > calmSinceMs) &&
    !cutBetween(timeline, client, node) &&
    !clientRequestsIn(events, client).some(({ server, answer }) => server === node && !answer)
  );
}

function cutBetween({ events }: Timeline, a: NodeId, b: NodeId): TraceEvent | undefined {
  const last = events.findLast((event) => event.kind === 'links');
  return last?.cut.some((link) => link.includes(a) && link.includes(b)) ? last : undefined;
}

/** An operation that fails or ends with an unknown outcome gets no result, so its attempts count too. */
function attemptsSinceResult(events: readonly TraceEvent[], client: NodeId): readonly Attempt[] {
  const effects = events.filter((event) => event.kind === 'leave').filter(({ node }) => node === client);
  const start = effects.findLastIndex(
    ({ departure: effect }) => effect.kind === 'answer' && isRecord(effect.reply) && effect.reply['type'] === 'ok',
  );
  return effects.slice(start + 1).flatMap((event) => {
    const effect = event.departure;
    return effect.kind === 'send' && isKvRequest(effect.message) ? [{ event, to: effect.to }] : [];
  });
}

function describeAttempts(client: NodeId, attempts: readonly Attempt[], isDown: boolean): string {
  const server = attempts.at(-1)?.to;
  const repeatCount = attempts.length - 1 - attempts.findLastIndex(({ to }) => to !== server);
  const outage = isDown ? ', which is down' : '';
  if (repeatCount > 1) return `${client}'s last ${repeatCount} requests all go to ${server}${outage}`;
  if (attempts.length === 1) return `this is ${client}'s last request, and it goes to ${server}${outage}`;
  const servers = [...new Set(attempts.map(({ to }) => to))].toSorted();
  return `${client}'s last ${attempts.length} requests go to ${servers.join(', ')}, and this is the last one`;
}
