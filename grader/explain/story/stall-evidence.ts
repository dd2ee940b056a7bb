import { isClient, type NodeId } from '../../harness/node/node.ts';
import { presentationOfTrace } from '../../harness/protocol/registry.ts';
import { isFaultEvent, type TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { changesOf } from '../transcript/describe-event.ts';
import type { Stall } from '../explain-stall.ts';
import { findStalledClient } from './client-attempts.ts';
import {
  evidenceOf,
  evidenceOfChange,
  kindOf,
  lastChangesOf,
  lastCrashOf,
  lastOfEachKind,
  type StoryEvent,
  type Explanation,
  partitionOf,
} from './evidence.ts';
import { missingAnswer } from './missing-answer.ts';
import { doesNothing } from './step-details.ts';
import type { Timeline } from './timeline.ts';
import { historyOf, type ValueChange } from './value-history.ts';

/** Leaves room for the stuck node's last changes. */
const DELIVERIES_MAX = 3;
/** Leaves room for a crash, the restart and the node's first step. */
const EVENTS_BESIDE_CRASH_MAX = 3;
/** A loop of retries is recognized among this many of a node's last deliveries. */
const LOOP_LENGTH_MAX = 8;

/** Explains a stall by what the node that must act next last received, sent and changed. */
export function stallEvidence(timeline: Timeline, stall: Stall): Explanation {
  const { node, evidence } = stall;
  const unanswered = timeline.numbered(stall.unanswered ?? 0);
  // The server has no record of such a request, so its other events can't explain the silence.
  if (unanswered?.kind === 'step' && doesNothing(timeline, unanswered))
    return { essential: suspectsOf(unanswered), background: [] };
  const client = findStalledClient(timeline, stall);
  // A leader that gets no request has nothing to do, so only its election matters.
  if (client?.missed?.node === node && evidence.length === 0)
    return { essential: [...client.evidence, ...evidenceOf([client.missed.election])], background: [] };
  const subjects = presentationOfTrace(timeline.events).subjectsOf?.(timeline.events, true) ?? [];
  const losses = subjects.flatMap((subject) => historyOf(subject, timeline.events).filter(({ isLoss }) => isLoss));
  const deliveries = evidence.slice(-DELIVERIES_MAX).map((number) => timeline.numbered(number));
  const [lastChange, ...allEarlier] = lastChangesOf(timeline, node);
  // What the node did before the last fault belongs to the healthy part of the run.
  const lastFaultAt = timeline.events.findLastIndex(isFaultEvent);
  const earlierChanges = allEarlier.filter(
    (step) => timeline.positionOf(step) > lastFaultAt && !(unanswered && kindOf(step) === 'client'),
  );
  const hasActedSinceFault = lastChange !== undefined && timeline.positionOf(lastChange) > lastFaultAt;
  const lastHandled = lastOfEachKind(timeline, node);
  // A reply's delivery already shows the request and the answer.
  const showsReply = deliveries.some((delivery) => delivery?.kind === 'step' && delivery.event.kind === 'reply');
  const handling = lastHandled.length > 0 && !showsReply ? lastHandlingElsewhere(timeline, node) : undefined;
  const lastDelivery = deliveries.at(-1);
  const partner = lastDelivery?.kind === 'step' && 'from' in lastDelivery.event ? lastDelivery.event.from : undefined;
  const essential = [
    ...suspectsOf(unanswered),
    ...(client?.evidence.slice(0, 1) ?? []),
    ...suspectsOf(stall.reliesOnWrite && lastChange ? completedWriteAfter(timeline, lastChange) : undefined),
    ...missingAnswer(timeline, stall),
    ...unprovokedLoss(
      timeline,
      losses.findLast(({ subject }) => subject.name === undefined),
    ),
    ...losses
      .filter(({ subject }) => subject.name !== undefined)
      .slice(-1)
      .map(evidenceOfChange),
    ...evidenceOf([...deliveries.reverse(), otherDeliveryInLoop(timeline, node, partner), lastChange, handling]),
    // The request is marked, but the last exchange may show why it is stuck.
    ...(unanswered && lastChange ? [{ event: lastChange, showsMessage: true } as const] : []),
  ];
  const crash = crashOfReplier(timeline, lastDelivery, essential);
  const shownKinds = essential.flatMap(({ event }) => (event.kind === 'step' ? [kindOf(event)] : []));
  const isNewKind = (step: StepEvent): boolean => !shownKinds.includes(kindOf(step));
  return {
    essential: [...essential, ...crash],
    background: [
      ...evidenceOf([lastCrashOf(timeline, [node]), hasActedSinceFault ? partitionOf(timeline, [node]) : undefined]),
      ...evidenceOf(earlierChanges.slice(0, 1).filter((step) => isNewKind(step) || step.event.kind !== 'timer')),
      ...evidenceOf([lastChangeAtReplier(timeline, deliveries)]),
      ...earlierChanges.filter(isNewKind).map((event): StoryEvent => ({ event, omitsEffects: true })),
      ...evidenceOf(lastChange ? [] : lastHandled.filter(isNewKind)),
    ],
  };
}

function suspectsOf(event: TraceEvent | undefined): readonly StoryEvent[] {
  return event ? [{ event, isSuspect: true }] : [];
}

function completedWriteAfter({ steps }: Timeline, step: StepEvent): StepEvent | undefined {
  return steps.slice(steps.indexOf(step)).findLast(({ node, event }) => node === step.node && event.kind === 'durable');
}

/** Returns a loss, such as that of a leadership, if no fault followed it, and the step that sent the message behind it. */
function unprovokedLoss(timeline: Timeline, loss: ValueChange | undefined): readonly StoryEvent[] {
  if (!loss || timeline.positionOf(loss.event) <= timeline.events.findLastIndex(isFaultEvent)) return [];
  const origin = timeline.originOf(loss.event);
  if (origin?.event.kind !== 'timer') return [evidenceOfChange(loss), ...evidenceOf([origin])];
  const heard = timeline
    .stepsBefore(origin)
    .findLast(({ node, event }) => node === origin.node && 'from' in event && event.from === loss.node);
  const note = heard && `${origin.node} last heard from ${loss.node} ${origin.at - heard.at} ms earlier`;
  return [evidenceOfChange(loss), { event: origin, ...(note !== undefined && { note }) }];
}

/** If a node's last deliveries alternate between two kinds, such as a refusal and a snapshot, returns the other kind's last. */
function otherDeliveryInLoop(
  { steps }: Timeline,
  receiver: NodeId,
  partner: NodeId | undefined,
): StepEvent | undefined {
  const isPartner = (id: NodeId): boolean =>
    !isClient(id) && (partner === undefined || isClient(partner) || id === partner);
  const [last, ...earlier] = steps
    .filter(({ node, event }) => node === receiver && 'from' in event && isPartner(event.from))
    .slice(-LOOP_LENGTH_MAX)
    .reverse();
  const others = earlier.filter((step) => last && kindOf(step) !== kindOf(last));
  const [other] = others;
  return other && others.filter((step) => kindOf(step) === kindOf(other)).length > 2 ? other : undefined;
}

/**
 * If the stuck node's last reply changed nothing, shows it in full, with the replier's crash since the last reply that
 * did. The stuck node may count on what the replier had before that crash.
 */
function crashOfReplier(
  timeline: Timeline,
  reply: TraceEvent | undefined,
  shown: readonly StoryEvent[],
): readonly StoryEvent[] {
  if (reply?.kind !== 'step' || reply.event.kind !== 'reply' || changesOf(reply).length > 0) return [];
  const { from } = reply.event;
  const progress = lastChangesOf(timeline, reply.node).find(
    ({ event }) => event.kind === 'reply' && event.from === from,
  );
  const crash = lastCrashOf(timeline, [from]);
  if (!progress || !crash || timeline.positionOf(crash) < timeline.positionOf(progress)) return [];
  const hasRoom = new Set(shown.map(({ event }) => timeline.ownerOf(event))).size <= EVENTS_BESIDE_CRASH_MAX;
  return [{ event: reply, showsMessage: true }, ...evidenceOf([hasRoom ? crash : undefined])];
}

/** If the stuck node's last reply changed nothing, returns the last request of its kind that changed the other server. */
function lastChangeAtReplier(
  timeline: Timeline,
  deliveries: readonly (TraceEvent | undefined)[],
): StepEvent | undefined {
  const reply = deliveries.find((delivery) => delivery?.kind === 'step' && delivery.event.kind === 'reply');
  if (reply?.kind !== 'step' || reply.event.kind !== 'reply' || changesOf(reply).length > 0) return undefined;
  const { from, request } = reply.event;
  return lastChangesOf(timeline, from).find((step) => kindOf(step) === `message ${request.type}`);
}

/** Returns the step in which another server last handled something from this node, if it did anything with it. */
function lastHandlingElsewhere(timeline: Timeline, sender: NodeId): StepEvent | undefined {
  const step = timeline.steps.findLast(
    ({ node, event }) => !isClient(node) && 'from' in event && event.from === sender,
  );
  return step && (changesOf(step).length > 0 || timeline.consequencesOf(step).length > 0) ? step : undefined;
}
