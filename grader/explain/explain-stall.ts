import type { Run } from '../harness/cluster/simulation.ts';
import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import { isClient, type Milliseconds, type NodeId } from '../harness/node/node.ts';
import { presentationOfTrace } from '../harness/protocol/registry.ts';
import { safeCopy } from '../harness/protocol/safe-copy.ts';
import {
  ANSWER_MS,
  lastUnanswered,
  sinceRestart,
  type Content,
  type FinalNode,
  type StalledRun,
  type StuckNode,
  type TimedDelivery,
} from '../harness/protocol/stall.ts';
import { clip, valueText } from '../harness/protocol/value-text.ts';
import { isNumberedEvent, type Link, type StateCopy, type TraceEvent } from '../harness/trace/events.ts';
import type { StepEvent, Emission } from '../harness/trace/typed-events.ts';
import { wrong, type WrongFact } from '../harness/trace/wrong-fact.ts';
import { attempt } from './attempt.ts';
import { clientRequestsIn } from './client-requests.ts';
import { eraRoleOf } from './diagram/node-state.ts';
import { valueAt } from './recorder/state-paths.ts';
import { describeMessage, describeReply, describeRequest } from './transcript/describe.ts';

/** Four lines of the report at 80 columns, or five with many servers. */
const SITUATION_LENGTH_MAX = 320;
const EVIDENCE_MAX = 4;
const LAST_DELIVERIES = 3;

/** Where a run that made no progress is stuck. */
export interface Stall extends Pick<StuckNode, 'reliesOnWrite' | 'wrong'> {
  readonly node: NodeId;
  /** The node's situation, and then its most recently changed private fields, if any. */
  readonly lines: readonly string[];
  /** The event numbers of the deliveries that the situation refers to, in order. */
  readonly evidence: readonly number[];
  /** The event numbers of the last deliveries to the node. */
  readonly lastDeliveries: readonly number[];
  /** The correct servers that could answer the node, and the message that they should answer, if the protocol knows. */
  readonly peers?: readonly NodeId[];
  readonly awaits?: Content;
  /** The number of the event in which a server handled the request that got no answer. */
  readonly unanswered?: number;
}

/** Explains a run that missed an expectation or a deadline. Returns undefined for any other run, and never throws. */
export function explainStall(run: Pick<Run, 'trace' | 'broken'>): Stall | undefined {
  return attempt(() => findStall(run));
}

function findStall({ trace, broken }: Pick<Run, 'trace' | 'broken'>): Stall | undefined {
  if (!broken || broken.isInvariant) return undefined;
  const events = trace.events.slice(0, broken.step);
  const { nodes, cut, faulty } = readEnd(events);
  const waiting = nodes.get(broken.violation.nodes[0] ?? '');
  if (!waiting) return undefined;
  if (waiting.isDown) return { node: waiting.id, lines: [`${waiting.id} is down.`], evidence: [], lastDeliveries: [] };
  const servers = [...nodes.values()].filter(({ id }) => !isClient(id));
  const isCutOff = (id: NodeId): boolean =>
    id !== waiting.id && cut.some((link) => link.includes(id) && link.includes(waiting.id));
  const endMs = events.at(-1)?.at ?? 0;
  const requests = clientRequestsIn(events, waiting.id);
  const run: StalledRun = {
    waiting,
    field: broken.field?.split('.')[0],
    reachable: servers.filter(({ id, isDown }) => !isDown && !faulty.includes(id) && !isCutOff(id)),
    serverCount: servers.length,
    requests: requests.filter(({ answer, at }) => answer || at <= endMs - ANSWER_MS),
  };
  const stuck =
    // A protocol relies on the contract's types, which the generic description doesn't need.
    attempt(() => presentationOfTrace(events).explainStall?.(run)) ??
      describeSilentServer(run, cut) ?? { ...describeInactivity(waiting, endMs), wrong: findOwedResult(run) };
  const node = nodes.get(stuck.node);
  if (!node) return undefined;
  const values = stuck.values ?? describePrivateFields(node.id, node.changes);
  const unreachable = servers
    .filter(({ id, isDown }) => isDown || cut.some(([from, to]) => from === node.id && to === id))
    .map(({ id }) => id);
  const peers = run.reachable.map(({ id }) => id).filter((id) => id !== node.id && !unreachable.includes(id));
  const outage = unreachable.length > 0 ? [`${node.id} can't reach ${unreachable.join(', ')}.`] : [];
  const unanswered =
    stuck.unanswered ??
    requests.find(
      ({ server, content, answer }) =>
        server === waiting.id && !answer && isEqual(content, broken.violation.unanswered),
    );
  return {
    node: node.id,
    lines: [[...stuck.situation, ...outage].join(' '), ...(values?.split('\n') ?? [])].map((line) =>
      clip(line, SITUATION_LENGTH_MAX),
    ),
    evidence: [...new Set(stuck.evidence?.map(({ number }) => number))].sort((a, b) => a - b).slice(-EVIDENCE_MAX),
    // A script's expectation may have nothing to do with the node's last message.
    ...((run.field === undefined || stuck.awaits) && { peers }),
    ...(stuck.awaits && { awaits: stuck.awaits }),
    ...(unanswered && { unanswered: unanswered.number }),
    ...(stuck.wrong && { wrong: stuck.wrong }),
    ...(stuck.reliesOnWrite && { reliesOnWrite: true }),
    lastDeliveries: node.received.slice(-LAST_DELIVERIES).map(({ number }) => number),
  };
}

/** A node since its last start. */
interface NodeHistory extends FinalNode {
  state: StateCopy;
  disk: StateCopy | undefined;
  isDown: boolean;
  readonly received: TimedDelivery[];
  readonly sent: Content[];
  readonly emitted: Emission[];
  /** The steps that changed its state. */
  readonly changes: StepEvent[];
  lastDelivery?: StepEvent;
  lastTimerAt?: Milliseconds;
}

interface RunEnd {
  readonly nodes: Map<NodeId, NodeHistory>;
  cut: readonly Link[];
  faulty: readonly NodeId[];
}

function readEnd(events: readonly TraceEvent[]): RunEnd {
  const end: RunEnd = { nodes: new Map(), cut: [], faulty: [] };
  const start = (id: NodeId, state: StateCopy, disk: StateCopy | undefined): NodeHistory => {
    const hasRestarted = end.nodes.has(id);
    const node = { id, state, disk, hasRestarted, isDown: false, received: [], sent: [], emitted: [], changes: [] };
    end.nodes.set(id, node);
    return node;
  };
  let number = 0;
  for (const event of events) {
    if (isNumberedEvent(event)) number++;
    const node = 'node' in event ? end.nodes.get(event.node) : undefined;
    if (event.kind === 'begin') {
      for (const [id, state] of Object.entries(event.states)) start(id, state, event.disks[id]);
      end.faulty = Object.keys(event.adversaries ?? {});
    } else if (event.kind === 'links') end.cut = event.cut;
    else if (event.kind === 'restart') start(event.node, event.state, node?.disk);
    else if (event.kind === 'step') recordStep(node ?? start(event.node, event.before, undefined), event, number);
    else if (node && event.kind === 'written') node.disk = event.disk;
    else if (node && event.kind === 'crash') Object.assign(node, { isDown: true, disk: event.disk });
    else if (node && event.kind === 'leave') {
      node.emitted.push({ node: node.id, at: event.at, effect: event.departure });
      if (event.departure.kind === 'send') node.sent.push(contentOf(event.departure.message));
    }
  }
  return end;
}

function recordStep(node: NodeHistory, step: StepEvent, number: number): void {
  const { event, at } = step;
  node.state = step.after;
  if (step.changed.length > 0) node.changes.push(step);
  if (event.kind === 'timer') node.lastTimerAt = at;
  if (event.kind !== 'message' && event.kind !== 'reply') return;
  node.lastDelivery = step;
  node.received.push(
    event.kind === 'message'
      ? { number, at, from: event.from, content: contentOf(event.message) }
      : { number, at, from: event.from, content: contentOf(event.reply), request: event.request },
  );
}

function contentOf(value: unknown): Content {
  return isRecord(value) ? value : {};
}

/** Describes a server that owes the waiting client an answer, preferably a leader. One in a minority may be unable to give it. */
function describeSilentServer(
  { waiting, reachable, serverCount, requests = [] }: StalledRun,
  cut: readonly Link[],
): StuckNode | undefined {
  if (!isClient(waiting.id)) return undefined;
  const areLinked = (a: NodeId, b: NodeId): boolean =>
    a === b || !cut.some((link) => link.includes(a) && link.includes(b));
  const able = reachable.filter(
    ({ id }) => 2 * reachable.filter((other) => areLinked(id, other.id)).length > serverCount,
  );
  const owed = requests.filter(({ server }) => able.some(({ id }) => id === server));
  const atLeaders = owed.filter(({ server, state }) => eraRoleOf(state, () => 0, server)?.role === 'leads');
  const unanswered = lastUnanswered(atLeaders.length > 0 ? atLeaders : owed);
  if (!unanswered) return undefined;
  const { server, content } = unanswered;
  return {
    node: server,
    situation: [`${server} has received ${describeRequest(content)}, but has not answered it.`],
    wrong: wrong.missing('reply'),
    unanswered,
  };
}

/** A client that no server keeps waiting must finish its operation by itself. */
function findOwedResult({ waiting, field }: StalledRun): WrongFact | undefined {
  return isClient(waiting.id) && field === undefined ? wrong.missing('reply') : undefined;
}

/** Describes a node of any protocol: the last message that it received, and how long its state has been the same. */
function describeInactivity(node: NodeHistory, endMs: Milliseconds): StuckNode {
  const { id, received, changes, lastDelivery, hasRestarted } = node;
  const event = lastDelivery?.event;
  if (event?.kind !== 'message' && event?.kind !== 'reply')
    return { node: id, situation: [`${id} has received no message${sinceRestart(hasRestarted)}.`] };
  const text = event.kind === 'message' ? describeMessage(event.message) : describeReply(event.request, event.reply);
  const idleMs = endMs - (changes.at(-1)?.at ?? endMs);
  return {
    node: id,
    situation: [
      `${id} last received ${text} from ${event.from}.`,
      ...(idleMs > 0 ? [`Its state has not changed for ${idleMs} ms.`] : []),
    ],
    evidence: received.slice(-2),
  };
}

const FIELDS_MAX = 3;
/** With its introduction, the list takes at most two lines of the report at 80 columns. */
const LENGTH_MAX = 90;
/** The length of a path such as `own.votes.S2`. */
const DEPTH_MAX = 3;
/** A longer value is summarized by its size or omitted. */
const VALUE_LENGTH_MAX = 48;
/** More elements than this don't fit, so they aren't even formatted. */
const ELEMENTS_MAX = 16;

interface PrivateField {
  readonly path: readonly string[];
  readonly text: string;
}

/** Lists the fields of `state.own` that changed last, with their final values. `steps` changed the node's state. */
function describePrivateFields(node: NodeId, steps: readonly StepEvent[]): string | undefined {
  const remaining = new Set(membersOf(['own'], steps.at(-1)?.after['own']));
  const latestFirst: string[] = [];
  for (const { before, after, changed } of steps.toReversed()) {
    if (latestFirst.length >= FIELDS_MAX) break;
    if (!changed.includes('own')) continue;
    for (const field of remaining) {
      if (isEqual(valueAt(before, field.path), valueAt(after, field.path))) continue;
      remaining.delete(field);
      latestFirst.push(field.text);
    }
  }
  const shown: string[] = [];
  for (const text of latestFirst)
    if (shown.length < FIELDS_MAX && [...shown, text].join(', ').length <= LENGTH_MAX) shown.push(text);
  return shown.length === 0 ? undefined : `Your own fields at ${node}, latest change first: ${shown.join(', ')}`;
}

/** Lists a record's members. One that has no short form is replaced by its own members. */
function membersOf(parent: readonly string[], record: unknown): readonly PrivateField[] {
  if (!isRecord(record) || parent.length === DEPTH_MAX) return [];
  return Object.entries(record).flatMap(([key, value]) => {
    const path = [...parent, key];
    const text = describeValue(value);
    return text === undefined ? membersOf(path, value) : [{ path, text: `${path.join('.')} = ${text}` }];
  });
}

/** Returns undefined if the value has no short form. */
function describeValue(value: unknown): string | undefined {
  const copy = safeCopy(value, ELEMENTS_MAX);
  const text = copy.isComplete ? valueText(copy.value) : undefined;
  if (text !== undefined && text.length <= VALUE_LENGTH_MAX) return text;
  const size = Array.isArray(value) ? value.length : value instanceof Map || value instanceof Set ? value.size : null;
  return size === null ? undefined : `(${size} ${size === 1 ? 'item' : 'items'})`;
}
