/** Explains a wrong entry or result by the snapshot from which the server has its data. */
import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import { Timeline } from '../../../explain/story/timeline.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import type { NotedEvent } from '../../../harness/protocol/presentation.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { copiesOf, membersOf } from '../../../harness/trace/subject.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import type { WholeRaftTypes } from '../trace-types.ts';
import { appliesIn, requestIn, type Apply } from './applies.ts';
import { findSnapshotFields } from './compaction.ts';
import { formatValue } from './format-value.ts';
import type { Step } from './step-changes.ts';

type Event = TypedEvent<WholeRaftTypes>;
type Request = Readonly<Record<string, unknown>>;

/** A step in which a server's lastApplied skips the entries after `from`, up to `to`. */
interface Install {
  readonly step: Step;
  readonly from: number;
  readonly to: number;
}

export function explainBySnapshot(trace: readonly TraceEvent[]): readonly NotedEvent[] {
  const events = trace as readonly Event[];
  const applies = appliesIn(events);
  const last = applies.at(-1);
  if (!last || last.event !== events.at(-1)) return snapshotBehindReply(events, applies);
  const first = applies.find(({ index }) => index === last.index) ?? last;
  if (first === last) return snapshotBehindAcknowledgement(events, last, applies);
  const [ofLast = [], ofFirst = []] = [last, first].map((apply) => {
    const earlier = events.slice(0, events.indexOf(apply.event) + 1);
    return isEqual(first.entry, last.entry)
      ? snapshotBehindResult(earlier, apply.node, requestIn(apply.entry), apply.index)
      : snapshotBehindEntry(earlier, apply, applies);
  });
  const found = [...ofLast, ...ofFirst];
  return [found.find(({ isSuspect }) => isSuspect) ?? found[0] ?? []].flat();
}

/**
 * Finds an install that the applied entry has outlasted in the server's log. If the entry was also applied at another
 * index, the log may have shifted, which the server's own snapshot can cause too.
 */
function snapshotBehindEntry(events: readonly Event[], apply: Apply, applies: readonly Apply[]): readonly NotedEvent[] {
  const { node, index, entry } = apply;
  const request = requestIn(entry);
  const copies = copiesOf(request ?? entry);
  const isKeptBy = ({ before, after }: Step): boolean =>
    membersOf(entry).length > 0 && [before, after].every((state) => copies.read(state));
  const isShifted = request && applies.some((other) => other.index !== index && isEqual(other.entry, entry));
  const name = request ? `the entry with ${formatValue(request)}` : `the entry ${formatValue(entry)}`;
  const install = installsAt(events, node).at(-1);
  if (install && isKeptBy(install.step)) {
    const note = `${describeInstall(install)}, and it keeps ${name}`;
    return [{ event: install.step, note, ...(isShifted && { isSuspect: true }) }];
  }
  if (install && isShifted) return [{ event: install.step, note: describeInstall(install) }];
  return isShifted ? lastCompactionAt(events, node, applies) : [];
}

/**
 * If the peer whose message led to the apply lacks the entry even in memory, finds that peer's last compaction, which
 * may have shifted its log.
 */
function snapshotBehindAcknowledgement(
  events: readonly Event[],
  apply: Apply,
  applies: readonly Apply[],
): readonly NotedEvent[] {
  const steps = events.filter((event) => event.kind === 'step');
  const trigger = steps.findLast(({ node }) => node === apply.node)?.event;
  const peer = trigger && 'from' in trigger ? steps.findLast(({ node }) => node === trigger.from) : undefined;
  const request = requestIn(apply.entry);
  if (!peer || !request || copiesOf(request).read(peer.after)) return [];
  return lastCompactionAt(events, peer.node, applies);
}

function lastCompactionAt(events: readonly Event[], node: NodeId, applies: readonly Apply[]): readonly NotedEvent[] {
  const steps = events.filter((event) => event.kind === 'step');
  const fields = findSnapshotFields(steps, applies);
  const compaction = steps.findLast((step) => step.node === node && fields.some((one) => step.changed.includes(one)));
  return compaction ? [{ event: compaction, note: `${node} changes its ${fields.join(' and ')}` }] : [];
}

/** If the events end with a client's result, follows it to the server that replied. */
function snapshotBehindReply(events: readonly Event[], applies: readonly Apply[]): readonly NotedEvent[] {
  const last = events.at(-1);
  if (last?.kind !== 'leave' || last.departure.kind !== 'answer' || !isClient(last.node)) return [];
  const position = events.findLastIndex(
    (event) => event.kind === 'leave' && event.departure.kind === 'reply' && event.departure.to === last.node,
  );
  const reply = events[position];
  if (reply?.kind !== 'leave' || reply.departure.kind !== 'reply' || !isRecord(reply.departure.request)) return [];
  const { request } = reply.departure;
  const earlier = events.slice(0, position + 1);
  const own = applies.findLast(
    ({ event, node, entry }) => node === reply.node && earlier.includes(event) && isEqual(requestIn(entry), request),
  );
  return snapshotBehindResult(earlier, reply.node, request, own?.index ?? Infinity);
}

/** Finds the install that skipped an earlier copy of the request, or the last update of its key before `index`. */
function snapshotBehindResult(
  events: readonly Event[],
  node: NodeId,
  request: Request | undefined,
  index: number,
): readonly NotedEvent[] {
  const earlier = appliesIn(events)
    .filter((apply) => apply.index < index)
    .map((apply) => ({ index: apply.index, request: requestIn(apply.entry) }))
    .toSorted((a, b) => a.index - b.index);
  const sources = [
    earlier.find((one) => request && isEqual(one.request, request)),
    earlier.findLast((one) => request && one.request?.['key'] === request['key'] && one.request?.['type'] !== 'read'),
  ];
  const installs = installsAt(events, node);
  return sources
    .flatMap((source) => {
      const install = source && installs.findLast(({ from, to }) => from < source.index && source.index <= to);
      if (!install) return [];
      const note = `${describeInstall(install)}; entry ${source.index} has ${formatValue(source.request)}`;
      return { event: install.step, note };
    })
    .slice(0, 1);
}

/**
 * Lists a server's installs before the step whose effect ends `events`. The applies of later steps may be yet to come.
 * Only the reported lastApplied shows an install, because the messages and the state are the learner's.
 */
function installsAt(events: readonly Event[], node: NodeId): readonly Install[] {
  const installs: Install[] = [];
  const appliedLater = new Set<number>();
  const timeline = new Timeline(events);
  const end = timeline.positionOf(timeline.ownerOf(events.at(-1) as Event));
  for (const event of events.toReversed()) {
    if (!('node' in event) || event.node !== node) continue;
    if (event.kind === 'leave' && event.departure.kind === 'apply') appliedLater.add(event.departure.index);
    if (event.kind !== 'step' || !event.before.$status || timeline.positionOf(event) >= end) continue;
    const from = event.before.$status.lastApplied;
    let to = from;
    while (to < (event.after.$status?.lastApplied ?? 0) && !appliedLater.has(to + 1)) to++;
    // A design may leave out the report of a single empty entry.
    if (to > from + 1 && !losesEffects(events, event)) installs.unshift({ step: event, from, to });
  }
  return installs;
}

/** Whether the step's applies may be missing from the trace, because its node crashed before it completed a write. */
function losesEffects(events: readonly Event[], step: Step): boolean {
  const next = events
    .slice(events.indexOf(step))
    .find((event) => (event.kind === 'crash' || event.kind === 'written') && event.node === step.node);
  return next?.kind === 'crash' && next.unsent > 0;
}

function describeInstall({ step, from, to }: Install): string {
  return `${step.node}'s lastApplied skips from ${from} to ${to}`;
}
