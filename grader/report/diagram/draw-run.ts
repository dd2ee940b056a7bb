import type { Message, NodeEvent } from '../../harness/node/node.ts';
import { isClient } from '../../harness/node/node.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { describeNote } from '../../harness/trace/notes.ts';
import {
  describeClientReply,
  describeApplied,
  describeDecision,
  describeOutcome,
  describeRequest,
  formatterOf,
} from '../../harness/transcript/describe.ts';
import { describeBehaviour } from '../../harness/transcript/narrate-behaviour.ts';
import { narrateChanges } from '../../harness/transcript/narrate.ts';
import {
  isNumberedEvent,
  formatEmittedEffect,
  formatRawChanges,
  formatStep,
  formatTraceEvent,
} from '../../harness/transcript/transcript.ts';
import type { ReceivedVote, DiagramValue } from '../../harness/protocol/diagram-adapter.ts';
import type { Arrow, Diagram, Fields, RowKind, DiagramRow, NodeChange, Partition } from '../../results/diagram.ts';
import { acceptanceIn, labelOf, replyLabelOf, timerLabelOf, voteIn } from './labels.ts';
import { fieldsOf, eraRoleOf } from './node-state.ts';
import { groupsOf } from './partition.ts';
import { MessageTracker } from './message-tracker.ts';
import { OwnVotes } from './own-votes.ts';
import { RAW_INDENT } from './raw-lines.ts';
import { messageIn, ValueNames } from './value-names.ts';
import '../../protocols/index.ts';
import { presentationOf } from '../../harness/protocol/registry.ts';
import type { Mutable } from '../../harness/kernel/mutable.ts';

type EventOf<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { kind: Kind }>;
type RowDraft = Mutable<DiagramRow> & { lines: string[]; rawLines: string[] };
type DrawnRun = Omit<Diagram, 'ending'> & { readonly lastRowByNode: ReadonlyMap<string, number> };

/** Converts a trace to a sequence diagram. Each row (in `moments`) holds one event and its immediate effects. */
export function drawRun(events: readonly TraceEvent[], names = new ValueNames(events)): DrawnRun {
  const builder = new DiagramBuilder(names, createNodeFilter(events));
  for (const event of events) builder.add(event);
  return builder.finish();
}

/** Returns a filter that accepts all servers and any client that isn't idle. */
function createNodeFilter(events: readonly TraceEvent[]): (node: string) => boolean {
  const busy = new Set(
    events.flatMap((event) => (event.kind === 'step' && event.event.kind !== 'start' ? [event.node] : [])),
  );
  return (node) => !isClient(node) || busy.has(node);
}

class DiagramBuilder {
  readonly #names: ValueNames;
  /** The value names that a row has already explained. */
  readonly #explained = new Set<string>();
  readonly #ownVotes = new OwnVotes();
  readonly #isShown: (node: string) => boolean;
  readonly #nodes: { readonly id: string; readonly faulty?: string }[] = [];
  readonly #rows: RowDraft[] = [];
  readonly #lastRowByNode = new Map<string, number>();
  /** The terms, ballots, views or rounds seen so far. An era's index determines its colour. */
  readonly #eras: string[] = [];
  readonly #messages = new MessageTracker();
  readonly #injected: Arrow[] = [];
  readonly #partitions: Partition[] = [];
  /** The fields last displayed, keyed by `state <node>` or `disk <node>`. */
  readonly #shown = new Map<string, Readonly<Record<string, DiagramValue>>>();
  /** Vote tallies: observing node → slot → value → voters. */
  readonly #tallies = new Map<string, Map<string, Map<string, string[]>>>();
  /** The current event number, as reports count events. */
  #eventNumber = 0;

  /** The label of the message sent by the last event. Shown if the run ends with that event. */
  #sending: string | undefined;
  /** The event that wrote the last line of the last row. */
  #lastDescribed: TraceEvent | undefined;

  constructor(names: ValueNames, isShown: (node: string) => boolean) {
    this.#names = names;
    this.#isShown = isShown;
  }

  add(event: TraceEvent): void {
    if (isNumberedEvent(event)) this.#eventNumber += 1;
    if ('node' in event && !this.#isShown(event.node)) return;
    this.#sending = undefined;
    switch (event.kind) {
      case 'begin':
        return this.#onBegin(event);
      case 'step':
        return this.#onStep(event);
      case 'leave':
        return this.#onEffect(event);
      case 'written':
        this.#continueRow(event, 'write', 'written').writes = true;
        return this.#show(event.node, 'disk', event.disk);
      case 'network':
        this.#messages.recordFate(event);
        this.#appendDescription(event);
        return;
      case 'links':
        return this.#onLinks(event);
      case 'note':
        this.#startRow(event, 'note', describeNote(event.text));
        return;
      case 'crash':
        this.#startRow(event, 'crash', 'crashes');
        this.#tallies.delete(event.node);
        this.#show(event.node, 'state', {});
        return this.#show(event.node, 'disk', event.disk);
      case 'restart':
        this.#startRow(
          event,
          'restart',
          presentationOf(event.state).formatter.isDiskless ? 'restarts' : 'restarts from its disk',
        );
        return this.#show(event.node, 'state', event.state);
      default:
        this.#startRow(event, event.kind, event.kind === 'pause' ? 'pauses' : 'resumes');
    }
  }

  finish(): DrawnRun {
    if (this.#sending !== undefined) this.#lastRow.effect = `sends ${this.#sending}`;
    this.#endPartition();
    return {
      nodes: this.#nodes,
      eras: this.#eras,
      moments: this.#rows.map(({ rawLines, ...row }) => ({
        ...row,
        ...(row.effect !== undefined && { effect: this.#names.rename(row.effect) }),
        lines: [...row.lines, ...rawLines.map((line) => RAW_INDENT + line)],
      })),
      arrows: [...this.#messages.arrows(), ...this.#injected],
      partitions: this.#partitions,
      lastRowByNode: this.#lastRowByNode,
    };
  }

  /** Adds the columns and initial states. `after` is set if the trace is only the tail of a longer run. */
  #onBegin(event: EventOf<'begin'>): void {
    const { states, disks, adversaries = {}, after } = event;
    for (const id of Object.keys(states).filter(this.#isShown))
      this.#nodes.push({ id, ...(adversaries[id] && { faulty: describeBehaviour(adversaries[id]) }) });
    this.#startRow(event, 'begin', after ? `after ${after.events} events` : 'the run starts');
    for (const [node, state] of Object.entries(states).filter(([id]) => this.#isShown(id))) {
      this.#lastRowByNode.set(node, 0);
      this.#show(node, 'state', state);
      this.#show(node, 'disk', disks[node] ?? {});
    }
    for (const [node, mark] of Object.entries(after?.stopped ?? {})) {
      const status = mark === 'crash' ? 'is down' : 'is paused';
      const lines = [`— ${node} ${status}`];
      this.#rows.push({ at: event.at, mark, label: status, lines, rawLines: [], node: this.#column(node) });
    }
    this.#eventNumber = after?.events ?? 0;
  }

  #onStep(event: EventOf<'step'>): void {
    const { node, event: trigger, after, changed } = event;
    const isQuiet =
      (trigger.kind === 'start' && (this.#rows.length === 1 || this.#lastRow.mark === 'restart')) ||
      (trigger.kind === 'durable' && changed.length === 0);
    const row = isQuiet ? this.#lastRow : this.#startRow(event, rowKindOf(trigger), this.#labelOf(node, trigger));
    const index = this.#rows.length - 1;
    if (trigger.kind === 'message' || trigger.kind === 'reply') {
      const from = this.#messages.recordArrival(trigger, node, index);
      // A message injected by the test scenario has no send event.
      if (from === undefined)
        this.#injected.push({
          from: index,
          to: index,
          sender: this.#column(trigger.from),
          receiver: this.#column(node),
          label: row.label,
        });
      this.#recordVote(
        node,
        trigger.kind === 'message'
          ? voteIn(trigger.message, this.#names.nameOf)
          : acceptanceIn(trigger.request, trigger.reply, trigger.from),
      );
    }
    if (isQuiet && changed.length === 0) return;
    const effect = headlineOf(event);
    if (effect !== undefined) row.effect = effect;
    this.#show(node, 'state', after);
  }

  #labelOf(node: string, trigger: NodeEvent): string {
    switch (trigger.kind) {
      case 'message':
        return this.#messageLabel(trigger.message);
      case 'reply':
        return replyLabelOf(trigger.request, trigger.reply);
      case 'timer':
        return timerLabelOf(node, trigger.name);
      case 'client':
        return `${isClient(node) ? '' : 'client: '}${describeRequest(trigger.message)}`;
      case 'start':
        return 'starts';
      case 'durable':
        return 'written';
    }
  }

  #messageLabel(message: Message): string {
    return this.#names.rename(labelOf(message, this.#names.nameOf));
  }

  /** Handles a `leave` event, in which a node emits an effect (`departure`) such as a message or a disk write. */
  #onEffect(event: EventOf<'leave'>): void {
    const { node, departure } = event;
    const row = this.#continueRow(event, 'other', effectLabel(departure));
    if (departure.kind === 'answer' || departure.kind === 'apply' || departure.kind === 'decide') {
      const takesPriority = departure.kind === 'decide' || row.effect === undefined;
      if (takesPriority && row.label !== effectLabel(departure)) row.effect = effectLabel(departure);
      return;
    }
    if (departure.kind === 'persist') return;
    const label =
      departure.kind === 'send'
        ? this.#messageLabel(departure.message)
        : replyLabelOf(departure.request, departure.reply);
    this.#sending = label;
    this.#messages.recordSend(departure, node, {
      from: this.#rows.length - 1,
      sender: this.#column(node),
      receiver: this.#column(departure.to),
      label,
    });
    if (departure.kind !== 'send') return;
    const vote = voteIn(departure.message, this.#names.nameOf);
    if (vote?.voter !== node) return;
    this.#recordVote(node, vote);
    const conflict = this.#ownVotes.record(departure.message, vote);
    if (conflict === undefined) return;
    row.effect = conflict;
    this.#sending = undefined;
    // The line about the send stays last, so that further receivers can join it.
    row.lines.splice(-1, 0, `${node} ${conflict}`);
  }

  #onLinks(event: EventOf<'links'>): void {
    this.#endPartition();
    const [text = ''] = formatTraceEvent(event);
    const servers = this.#nodes.map(({ id }) => id).filter((id) => !isClient(id));
    const groups = event.cut.length === 0 ? null : groupsOf(servers, event.cut);
    const sides = [...new Set(groups)].map((group) => servers.filter((_, i) => groups?.[i] === group).join(' '));
    this.#startRow(event, 'links', groups ? `partition: ${sides.join(' | ')}` : text);
    const from = this.#rows.length - 1;
    if (event.cut.length > 0) this.#partitions.push({ from, to: from, groups });
  }

  #endPartition(): void {
    const last = this.#partitions.at(-1);
    if (last && last.from === last.to) this.#partitions.splice(-1, 1, { ...last, to: this.#rows.length });
  }

  get #lastRow(): RowDraft {
    return this.#rows.at(-1) as RowDraft;
  }

  /** Adds the event to the last row if that belongs to the same node; otherwise starts a new row. */
  #continueRow(event: EventOf<'leave' | 'written'>, mark: RowKind, label: string): RowDraft {
    if (this.#lastRowByNode.get(event.node) !== this.#rows.length - 1) return this.#startRow(event, mark, label);
    this.#appendDescription(event);
    return this.#lastRow;
  }

  #startRow(event: TraceEvent, mark: RowKind, label: string): RowDraft {
    const row: RowDraft = {
      at: event.at,
      ...(isNumberedEvent(event) && { number: this.#eventNumber }),
      mark,
      label,
      lines: [],
      rawLines: event.kind === 'step' ? [...formatRawChanges(event)] : [],
    };
    if ('node' in event) {
      row.node = this.#column(event.node);
      this.#lastRowByNode.set(event.node, this.#rows.length);
    }
    this.#rows.push(row);
    this.#describe(event);
    this.#lastDescribed = event;
    return row;
  }

  #appendDescription(event: TraceEvent): void {
    const { lines } = this.#lastRow;
    const receiver = additionalReceiver(this.#lastDescribed, event);
    if (receiver === undefined) this.#describe(event);
    else lines.push(`${lines.pop() ?? ''}, ${receiver}`);
    this.#lastDescribed = event;
  }

  /** Adds an event's lines to the last row, with short value names. The learner's prints stay as they are. */
  #describe(event: TraceEvent): void {
    const { lines, rawLines } = this.#lastRow;
    const message = messageIn(event);
    const alias = message && this.#names.aliasIn(message);
    if (alias && !this.#explained.has(alias.name)) {
      this.#explained.add(alias.name);
      lines.push(`${alias.name} stands for ${alias.value}`);
      rawLines.push(`${alias.name} has digest ${alias.digest}`);
    }
    const [described, printCount] =
      event.kind === 'step' ? [formatStep(event), event.output.length] : [formatTraceEvent(event), 0];
    lines.push(...described.map((line, i) => (i < described.length - printCount ? this.#names.rename(line) : line)));
  }

  #column(node: string): number {
    return this.#nodes.findIndex(({ id }) => id === node);
  }

  readonly #eraOf = (name: string): number => {
    const known = this.#eras.indexOf(name);
    return known >= 0 ? known : this.#eras.push(name) - 1;
  };

  #show(node: string, section: 'state' | 'disk', state: StateCopy): void {
    const fields = {
      ...fieldsOf(state, this.#eraOf, this.#names.rename),
      ...(section === 'state' && this.#tallyFields(node)),
    };
    const eraRole = section === 'state' ? eraRoleOf(state, this.#eraOf, node) : undefined;
    this.#recordChanges(node, section, fields, eraRole);
  }

  /** Records in the last row the fields that differ from those displayed before. */
  #recordChanges(
    node: string,
    section: 'state' | 'disk',
    fields: Readonly<Record<string, DiagramValue>>,
    eraRole?: NodeChange['standing'],
  ): void {
    const key = `${section} ${node}`;
    const before = this.#shown.get(key) ?? {};
    this.#shown.set(key, fields);
    const changed = Object.entries(fields).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]),
    );
    const gone = Object.keys(before).filter((name) => !(name in fields));
    if (changed.length + gone.length === 0) return;
    const different: Fields = Object.fromEntries<DiagramValue | null>([
      ...changed,
      ...gone.map((name) => [name, null] as const),
    ]);
    const column = this.#column(node);
    const changes = [...(this.#lastRow.changes ?? [])];
    const index = changes.findIndex((one) => one.node === column);
    const earlier = changes[index] ?? { node: column };
    changes.splice(index < 0 ? changes.length : index, 1, {
      ...earlier,
      [section]: { ...earlier[section], ...different },
      ...(eraRole && { standing: eraRole }),
    });
    this.#lastRow.changes = changes;
  }

  /** Adds a vote to a node's tally. `vote.place` names the slot that is being voted on. */
  #recordVote(node: string, vote: ReceivedVote | undefined): void {
    if (!vote) return;
    const slots = this.#tallies.get(node) ?? new Map<string, Map<string, string[]>>();
    const values = slots.get(vote.place) ?? new Map<string, string[]>();
    const voters = values.get(vote.value) ?? [];
    if (!voters.includes(vote.voter)) voters.push(vote.voter);
    this.#tallies.set(node, slots.set(vote.place, values.set(vote.value, voters)));
    this.#recordChanges(node, 'state', { ...this.#shown.get(`state ${node}`), ...this.#tallyFields(node) });
  }

  #tallyFields(node: string): Readonly<Record<string, DiagramValue>> {
    const slots = [...(this.#tallies.get(node) ?? [])];
    return Object.fromEntries(
      slots.map(([slot, values]) => [
        slot,
        [...values].map(([value, voters]) => `${value}: ${[...voters].sort().join(' ')}`).join(', '),
      ]),
    );
  }
}

function rowKindOf(trigger: NodeEvent): RowKind {
  if (trigger.kind === 'timer' || trigger.kind === 'client') return trigger.kind;
  if (trigger.kind === 'durable') return 'write';
  return trigger.kind === 'start' ? 'other' : 'message';
}

function effectLabel(effect: EmittedEffect): string {
  switch (effect.kind) {
    case 'answer':
      return `returns ${describeOutcome(effect.reply) ?? describeClientReply(effect.reply)}`;
    case 'apply':
      return describeApplied(effect);
    case 'decide':
      return describeDecision(effect);
    case 'persist':
      return 'writes';
    default:
      return 'sends';
  }
}

/** Describes the most important change of a step. The node's name is omitted, because its column shows it. */
function headlineOf(event: EventOf<'step'>): string | undefined {
  const field = formatterOf(event.before).headlineField?.(event);
  const line = narrateChanges(field === undefined ? event : { ...event, changed: [field] }).at(-1);
  return line?.trim().replace(`${event.node} `, '');
}

/** Returns the receiver of `event` if it sends the same as `previous`, so that both can share a line. */
function additionalReceiver(previous: TraceEvent | undefined, event: TraceEvent): string | undefined {
  if (previous?.kind !== 'leave' || event.kind !== 'leave') return undefined;
  const [first, second] = [previous.departure, event.departure];
  if (!('to' in first) || !('to' in second)) return undefined;
  const isSame =
    formatEmittedEffect(previous.node, first) === formatEmittedEffect(event.node, { ...second, to: first.to });
  return isSame ? second.to : undefined;
}
