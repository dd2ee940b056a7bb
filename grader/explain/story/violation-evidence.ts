import type { RunViolation } from '../../harness/cluster/judge.ts';
import { isRecord, isEqual } from '../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { presentationOfTrace } from '../../harness/protocol/registry.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { copiesOf, presenceOf, membersOf, type Subject } from '../../harness/trace/subject.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { describeKvReply } from '../transcript/describe-kv.ts';
import {
  describeCopies,
  evidenceOf,
  evidenceOfChange,
  lastCrashOf,
  lastCrashWithUnwrittenChange,
  partitionOf,
  isInvocation,
  type StoryEvent,
  type Explanation,
} from './evidence.ts';
import {
  deliveriesBehind,
  erasureBetween,
  isTakeover,
  supportForBoth,
  supportDespiteSubject,
  supportWithoutSubject,
} from './support.ts';
import type { Timeline } from './timeline.ts';
import { historyOf, readSubject, type ValueChange } from './value-history.ts';
import { findWitnesses } from './witnesses.ts';

/** Enough for two majorities of three servers, together with the violation itself. */
const WITNESSES_MAX = 3;
const LOSSES_MAX = 2;
/** How many of a value's last changes are shown at each node, such as two executions of one request. */
const CHANGES_PER_NODE_MAX = 3;

/** Explains the violation with which the timeline ends by the history of the values that it is about. */
export function violationEvidence(timeline: Timeline, { violation, checker }: RunViolation): Explanation {
  const { events } = timeline;
  const last = events.at(-1) as TraceEvent;
  const lastStep = timeline.ownerOf(last);
  const { explainViolation, subjectsOf } = presentationOfTrace(events);
  const found = checker ? findWitnesses(events, checker, violation.summary) : [];
  // The end of a client's operation also names the operation.
  const witnesses = found
    .filter((event) => !isInvocation(event))
    .reverse()
    .slice(0, WITNESSES_MAX);
  const serverSteps = serverStepsBehind(timeline, last);
  const nodes = [...new Set([...violation.nodes, ...serverSteps.map(({ node }) => node)])];
  const given = [...(violation.subjects ?? []), ...(subjectsOf?.(events, false) ?? [])];
  const subjects = given.length > 0 ? given : reportedValuesOf(last);
  const named = subjects.find(({ name }) => name !== undefined);
  const histories = subjects.map((subject) => historyOf(subject, events));
  const { losses, stores, earlierStores } = turningPointsOf(histories, nodes);

  // A named value explains more than the votes do, except for a vote that contradicts it.
  const decisive = [lastStep, ...stores.map(({ event }) => event)];
  const contradiction = named && decisive.flatMap((step) => supportDespiteSubject(timeline, step, named) ?? [])[0];
  const doubleSupport = named ? [] : supportForBoth(timeline, witnesses[0] && timeline.ownerOf(witnesses[0]), lastStep);
  const counted =
    named || serverSteps.length + doubleSupport.length > 0 ? [] : deliveriesBehind(timeline, lastStep).slice(1, 3);
  const crashed = [...nodes, ...doubleSupport.map(({ node }) => node)];
  // A wrong result contradicts the last completed operation, and the server's history explains more than earlier ones.
  const essentialCount = serverSteps.length > 0 ? 1 : WITNESSES_MAX;
  // Where the value is intact, its storing is routine.
  const isRoutine = ({ subject }: ValueChange): boolean => subject === named || subject.isBackground === true;
  return {
    essential: [
      ...(explainViolation?.(events) ?? []).map((one): StoryEvent =>
        'kind' in one ? { event: one } : { ...one, replacesSender: true },
      ),
      ...evidenceOf([...serverSteps.slice(0, 1), ...writesOfValueRead(timeline)]),
      ...earlyConfirmation(timeline, serverSteps),
      ...evidenceOf(witnesses.slice(0, essentialCount)),
      ...(named && witnesses[0] ? copiesAtClaim(timeline, named, witnesses[0]) : []),
      ...losses.map(evidenceOfChange),
      ...(contradiction ? [contradiction] : []),
      ...(named && witnesses[0] ? supportWithoutSubject(timeline, timeline.ownerOf(witnesses[0]), named) : []),
      ...evidenceOf([last, ...witnesses].flatMap((event) => repliesBeforeFailure(timeline, event))),
      ...evidenceOf([
        ...doubleSupport,
        erasureBetween(timeline, doubleSupport),
        lastCrashWithUnwrittenChange(timeline, crashed),
      ]),
      ...stores.filter((store) => !isRoutine(store)).map(evidenceOfChange),
      ...valueReadBy(lastStep, stores, earlierStores).map(evidenceOfChange),
      ...counted.slice(0, 1).flatMap((event) => [
        { event, names: event.changed },
        { event: lastStep, names: event.changed },
      ]),
      ...evidenceOf(serverSteps.slice(1)),
    ],
    background: [
      ...evidenceOf(witnesses.slice(essentialCount)),
      ...losses.flatMap((loss) => storeBefore(loss, histories) ?? []).map(evidenceOfChange),
      ...earlierStores.filter((store) => !isRoutine(store)).map(evidenceOfChange),
      ...stores.filter(isRoutine).reverse().map(evidenceOfChange),
      ...evidenceOf([lastCrashOf(timeline, crashed), partitionOf(timeline, nodes), ...counted]),
      ...evidenceOf([serverSteps.length > 0 ? lastTakeover(timeline) : lastExchange(timeline, lastStep)]),
      ...histories.flatMap((history) => history.slice(0, 1)).map(evidenceOfChange),
    ],
  };
}

/**
 * Says which servers have the subject at the witness. If the witness only stores the subject, or nobody has it yet, and
 * the last event applies it, says which servers have it at the last event.
 */
function copiesAtClaim(timeline: Timeline, subject: Subject, witness: TraceEvent): readonly StoryEvent[] {
  const last = timeline.events.at(-1) as TraceEvent;
  const lastStep = timeline.ownerOf(last);
  const has = (state: StateCopy): boolean => readSubject(subject, state) !== undefined;
  const isStore = witness.kind === 'step' && !has(witness.before) && has(witness.after);
  const isApply = last.kind === 'leave' && last.departure.kind === 'apply';
  const atWitness = describeCopies(timeline, subject, witness);
  const usesLastEvent =
    (isStore || atWitness === undefined) && isApply && lastStep.kind === 'step' && has(lastStep.after);
  const [event, note] = usesLastEvent ? [last, describeCopies(timeline, subject, last)] : [witness, atWitness];
  return note === undefined ? [] : [{ event, note }];
}

/** Points out that a server answers a read on a peer's reply to a request that is older than the read. */
function earlyConfirmation(timeline: Timeline, [answer, arrival]: readonly StepEvent[]): readonly StoryEvent[] {
  if (answer?.event.kind !== 'reply' || arrival?.event.kind !== 'message') return [];
  if (arrival.event.message.type !== 'read') return [];
  const handling = timeline.requestHandlingOf(answer);
  const sending = handling && timeline.originOf(handling);
  if (!sending || timeline.positionOf(sending) >= timeline.positionOf(arrival)) return [];
  const note = `${answer.event.from} replies to a request that ${answer.node} sent before the read arrived`;
  return [{ event: answer, note }];
}

/** If a client's result is the violation, returns the steps in which a server replied and received the request. */
function serverStepsBehind(timeline: Timeline, last: TraceEvent): readonly StepEvent[] {
  if (last.kind !== 'leave' || last.departure.kind !== 'answer' || !isClient(last.node)) return [];
  const step = timeline.ownerOf(last);
  return [timeline.originOf(step) ?? [], timeline.requestHandlingOf(step) ?? []].flat();
}

/** If the event is a client's report that its operation failed, returns the first of each different reply that it got. */
function repliesBeforeFailure(timeline: Timeline, report: TraceEvent): readonly StepEvent[] {
  if (report.kind !== 'leave' || report.departure.kind !== 'answer') return [];
  const outcome = report.departure.reply;
  if (!isRecord(outcome) || outcome['type'] !== 'fail') return [];
  const steps = timeline.stepsBefore(report).filter(({ node }) => node === report.node);
  const attempts = steps.slice(steps.findLastIndex(isInvocation) + 1);
  // A timeout counts as a reply, because it also leaves the outcome unknown.
  const replies = attempts.map(({ event }) =>
    event.kind === 'reply' ? describeKvReply(event.reply) : event.kind === 'timer' && event.name === 'rpc timeout',
  );
  return attempts.filter((_, i) => replies[i] && replies.indexOf(replies[i]) === i);
}

/** A violation that names no subject is about the entry or value that its event applies or decides. */
function reportedValuesOf(event: TraceEvent): readonly Subject[] {
  const effect = event.kind === 'leave' ? event.departure : undefined;
  if (effect?.kind === 'apply') return [copiesOf(effect.entry)];
  return effect?.kind === 'decide' ? [{ isBackground: true, ...presenceOf(effect.value) }] : [];
}

interface TurningPoints {
  readonly losses: readonly ValueChange[];
  /** For each subject, the change that stored its last value at each node involved. */
  readonly stores: readonly ValueChange[];
  readonly earlierStores: readonly ValueChange[];
}

function turningPointsOf(histories: readonly (readonly ValueChange[])[], nodes: readonly NodeId[]): TurningPoints {
  const isInvolved = ({ subject, node }: ValueChange): boolean => (subject.nodes ?? nodes).includes(node);
  const lastByNode = (changes: readonly ValueChange[], count: number): (readonly ValueChange[])[] =>
    [...new Set(changes.map(({ node }) => node))].map((node) =>
      changes
        .filter((change) => change.node === node)
        .slice(-count)
        .reverse(),
    );
  const losses = histories.flatMap((history) =>
    lastByNode(
      history.filter(({ isLoss }) => isLoss),
      1,
    ).flat(),
  );
  // A crash empties any state machine.
  const isExpected = ({ subject, event }: ValueChange): boolean =>
    subject.isBackground ?? (subject.key !== undefined && event.kind === 'crash');
  // Only a named value matters at nodes that the violation doesn't mention.
  const elsewhere = losses.filter((loss) => !isInvolved(loss) && loss.subject.name && !loss.subject.nodes);
  const stores = histories.flatMap((history) =>
    lastByNode(
      history.filter((change) => !change.isLoss && isInvolved(change)),
      CHANGES_PER_NODE_MAX,
    ),
  );
  return {
    losses: [...losses.filter((loss) => isInvolved(loss) && !isExpected(loss)), ...elsewhere].slice(0, LOSSES_MAX),
    stores: stores.flatMap((changes) => changes.slice(0, 1)),
    earlierStores: stores.flatMap((changes) => changes.slice(1)),
  };
}

/** If the violating step overwrites a key, returns the change that stored the value that it found there. */
function valueReadBy(
  step: TraceEvent,
  stores: readonly ValueChange[],
  earlier: readonly ValueChange[],
): readonly ValueChange[] {
  return stores
    .filter(({ event, subject }) => event === step && subject.key !== undefined)
    .flatMap(({ subject, node }) => earlier.find((other) => other.subject === subject && other.node === node) ?? []);
}

function storeBefore(loss: ValueChange, histories: readonly (readonly ValueChange[])[]): ValueChange | undefined {
  const history = histories.find((changes) => changes.includes(loss)) ?? [];
  return history.slice(0, history.indexOf(loss)).findLast(({ node, isLoss }) => node === loss.node && !isLoss);
}

/** Returns the last turning point that isn't normal progress, such as an election. */
function lastTakeover({ steps }: Timeline): StepEvent | undefined {
  return steps.findLast((step) => !isClient(step.node) && isTakeover(step));
}

/** Returns the previous step in which the same node heard from the same sender, such as the read before a write. */
function lastExchange(timeline: Timeline, step: TraceEvent): StepEvent | undefined {
  if (step.kind !== 'step' || !('from' in step.event)) return undefined;
  const { from } = step.event;
  return timeline
    .stepsBefore(step)
    .findLast(({ node, event }) => node === step.node && 'from' in event && event.from === from);
}

/** Two are enough to show a write that took effect twice. */
const WRITES_MAX = 2;

/** If the timeline ends with a client's read, returns the last entries that wrote its value, each at its first apply. */
function writesOfValueRead({ events }: Timeline): readonly TraceEvent[] {
  const last = events.at(-1);
  if (last?.kind !== 'leave' || last.departure.kind !== 'answer') return [];
  const { request, reply } = last.departure;
  const result = isRecord(reply) ? reply['result'] : undefined;
  if (!isRecord(request) || !isRecord(result) || result['type'] !== 'read_ok') return [];
  // Designs wrap a command in different ways. A compare-and-set may call its value `to`.
  const writesValue = (data: unknown): boolean =>
    (isRecord(data) && data['key'] === request['key'] && isEqual(data['value'] ?? data['to'], result['value'])) ||
    membersOf(data).some(([, member]) => writesValue(member));
  const byIndex = new Map<number, TraceEvent>();
  for (const event of events) {
    const effect = event.kind === 'leave' ? event.departure : undefined;
    if (effect?.kind !== 'apply' || byIndex.has(effect.index) || isRejection(effect.result)) continue;
    if (writesValue(effect.entry)) byIndex.set(effect.index, event);
  }
  return [...byIndex.values()].slice(-WRITES_MAX);
}

function isRejection(result: unknown): boolean {
  return isRecord(result) && (result['ok'] === false || result['type'] === 'error');
}
