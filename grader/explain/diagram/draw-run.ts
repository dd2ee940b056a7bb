import { isClient, type Message, type NodeEvent } from '../../harness/node/node.ts';
import { isNumberedEvent, isNumberedNodeEvent, type TraceEvent } from '../../harness/trace/events.ts';
import { formatChange } from '../../harness/protocol/state-change.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { describeDisk, describeBehaviour } from '../transcript/describe.ts';
import {
  describeEffect,
  describePrints,
  descriptionOf,
  effectLabel,
  formatTrigger,
  rawChangesOf,
  type EventDescription,
} from '../transcript/describe-event.ts';
import { describeBeginning } from '../transcript/transcript.ts';
import type { ReceivedVote } from '../../harness/protocol/diagram-adapter.ts';
import {
  groupsOf,
  type DiagramPatch,
  type RowKind,
  type DiagramRow,
  type NodeChange,
  type Outcome,
  type Partition,
  type RunningTimer,
  type Arrow,
} from './diagram.ts';
import {
  labelOf,
  replyLabelOf,
  replyTokenOf,
  tokenOf,
  voteOf,
  mainChangeOf,
  phraseOf,
  describeResult,
} from './labels.ts';
import { NodeChanges, type Change } from './node-changes.ts';
import { outcomesOf } from './node-state.ts';
import { MessageTracker } from './message-tracker.ts';
import { OwnVotes } from './votes.ts';
import { messageIn, ValueNames } from './value-names.ts';
import type { Mutable } from '../../base/utility-types.ts';

type EventOf<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { kind: Kind }>;
type RowDraft = Mutable<DiagramRow> & { lines: string[]; rawLines: string[]; results?: readonly Outcome[] };
export type DrawnRun = Omit<DiagramPatch, 'ending'> & { readonly lastRowByNode: ReadonlyMap<string, number> };

/** A sentence names only this many of a row's last applies, decisions and replies to clients. */
const RESULTS_MAX = 2;
/** A longer message or disk would fill a sentence. */
const PHRASE_LENGTH_MAX = 48;
const RAW_INDENT = '    ';

/** Converts a trace to a sequence diagram. Each row (in `rows`) holds one event and its immediate effects. */
export function drawRun(events: readonly TraceEvent[], names = new ValueNames(events)): DrawnRun {
  const builder = new DiagramBuilder(names, createNodeFilter(events));
  for (const event of events) builder.add(event);
  builder.showLastSend();
  return builder.take();
}

/** Returns a filter that accepts all servers and any client that isn't idle. */
function createNodeFilter(events: readonly TraceEvent[]): (node: string) => boolean {
  const busy = new Set(
    events.flatMap((event) => (event.kind === 'step' && event.event.kind !== 'start' ? [event.node] : [])),
  );
  return (node) => !isClient(node) || busy.has(node);
}

/** Draws a trace one event at a time. */
export class DiagramBuilder {
  readonly messages = new MessageTracker();
  readonly #names: ValueNames;
  /** The value names that a row has already explained. */
  readonly #explained = new Set<string>();
  readonly #ownVotes = new OwnVotes();
  readonly #isShown: (node: string) => boolean;
  readonly #nodes: { readonly id: string; readonly faulty?: string }[] = [];
  readonly #rows: RowDraft[] = [];
  readonly #lastRowByNode = new Map<string, number>();
  readonly #nodeChanges: NodeChanges;
  readonly #partitions: Partition[] = [];
  /** The rows before this one have been taken, and can't change. */
  #firstNewRow = 0;
  /** The rows before this one belong to earlier steps of a played run, so no event joins them. */
  #firstOpenRow = 0;
  /** The current event number, as reports count events. */
  #eventNumber = 0;

  /** The label of the message sent by the last event. Shown if the run ends with that event. */
  #sending: string | undefined;
  /** The event that wrote the last line of the last row. */
  #lastDescribed: TraceEvent | undefined;

  constructor(names: ValueNames, isShown: (node: string) => boolean) {
    this.#names = names;
    this.#isShown = isShown;
    this.#nodeChanges = new NodeChanges(names.rename);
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
        this.#continueRow(event, 'write').writes = true;
        return this.#recordChange(event.node, this.#nodeChanges.ofDisk(event.node, event.disk));
      case 'network':
        return this.#onNetworkFault(event);
      case 'links':
        return this.#onLinks(event);
      case 'crash':
        this.#startRow(event, 'crash');
        return this.#recordChange(event.node, this.#nodeChanges.ofCrash(event.node, event.disk));
      case 'restart':
        return this.#onRestart(event);
      default:
        this.#startRow(event, event.kind);
    }
  }

  /** Whether an event has started a row since `endStep`. */
  get hasOpenRow(): boolean {
    return this.#rows.length > this.#firstOpenRow;
  }

  /** Adds a row for a step of a played run that left no event in the trace. */
  addRow(at: number, node: string, label: string, lines: readonly string[]): void {
    this.#rows.push({
      at,
      mark: 'other',
      node: this.#column(node),
      label,
      opening: { kind: 'fallback', text: label },
      lines: [...lines],
      rawLines: [],
    });
  }

  /** Adds a row for an event whose handler failed. The trace leaves that event out. */
  addFailedStep(at: number, node: string, event: NodeEvent, output: readonly string[]): void {
    const lines = [this.#names.rename(formatTrigger(node, event))];
    this.addRow(at, node, 'fails while it handles an event', lines);
    this.#addPrints(describePrints({ node, output }));
    if (isNumberedNodeEvent(event)) this.#lastRow.number = this.#eventNumber + 1;
    else if (event.kind === 'durable') this.#lastRow.writeCount = 1;
  }

  /** Adds an arrow from the last row, for a message that could not be described. */
  addArrow({ from, to, label }: { readonly from: string; readonly to: string; readonly label: string }): void {
    const [sender, receiver] = [this.#column(from), this.#column(to)];
    this.messages.addArrow({ from: this.#rows.length - 1, sender, receiver, label });
  }

  /** Marks a message as lost in the last row, although the trace has no event for that. */
  loseArrow(index: number): void {
    this.messages.markLost(index, 'lost', this.#rows.length - 1);
  }

  showTimer(node: string, timer: RunningTimer | null): void {
    this.#recordChange(node, this.#nodeChanges.ofTimer(node, timer));
  }

  /** Ends a step of a played run. The next event starts a new row. */
  endStep(stepCount: number, calls: readonly string[]): void {
    for (const row of this.#rows.slice(this.#firstOpenRow))
      Object.assign(row, { stepCount }, calls.length > 0 && { calls });
    this.#firstOpenRow = this.#rows.length;
  }

  /** If the last event sent a message, labels its row with that. Call it when the run has ended. */
  showLastSend(): void {
    if (this.#sending !== undefined) this.#showEffect(`sends ${this.#sending}`);
  }

  /** Returns what has been drawn or changed since the last call. */
  take(): DrawnRun {
    const firstRow = this.#firstNewRow;
    this.#firstNewRow = this.#rows.length;
    return {
      nodes: this.#nodes,
      eras: this.#nodeChanges.eras,
      ...(this.#names.aliases.length > 0 && {
        aliases: this.#names.aliases.map(({ name, value }) => ({ name, value })),
      }),
      firstRow,
      rows: this.#rows.slice(firstRow).map(({ rawLines, results, ...row }) => ({
        ...row,
        ...(results && { outcomes: [...(row.outcomes ?? []), ...results].sort(compareOutcomes) }),
        ...(row.effect !== undefined && { effect: this.#names.rename(row.effect) }),
        lines: [...row.lines, ...rawLines.map((line) => RAW_INDENT + line)],
      })),
      ...this.messages.take(),
      partitions: this.#partitions.map((one) => (one.from === one.to ? { ...one, to: this.#rows.length } : one)),
      lastRowByNode: this.#lastRowByNode,
    };
  }

  /** Adds the columns and initial states. `after` is set if the trace is only the tail of a longer run. */
  #onBegin(event: EventOf<'begin'>): void {
    const { states, disks, adversaries = {}, after } = event;
    for (const id of Object.keys(states).filter(this.#isShown))
      this.#nodes.push({ id, ...(adversaries[id] && { faulty: describeBehaviour(adversaries[id]) }) });
    this.#startRow(event, 'begin');
    for (const [node, state] of Object.entries(states).filter(([id]) => this.#isShown(id))) {
      this.#lastRowByNode.set(node, 0);
      this.#recordChange(node, this.#nodeChanges.ofState(node, state));
      this.#recordChange(node, this.#nodeChanges.ofDisk(node, disks[node] ?? {}));
    }
    for (const [node, mark] of Object.entries(after?.stopped ?? {})) {
      const status = mark === 'crash' ? 'is down' : 'is paused';
      const lines = [`— ${node} ${status}`];
      this.#rows.push({
        at: event.at,
        mark,
        label: status,
        opening: { kind: 'phrase', text: status },
        lines,
        rawLines: [],
        node: this.#column(node),
      });
    }
    this.#eventNumber = after?.events ?? 0;
  }

  #onRestart(event: EventOf<'restart'>): void {
    const { isDiskless } = adapterOf(event.state);
    this.#startRow(event, 'restart');
    const disk = this.#names.rename(describeDisk(event.state));
    if (!isDiskless && disk.length <= PHRASE_LENGTH_MAX) this.#showEffect(disk, 'field');
    this.#recordChange(event.node, this.#nodeChanges.ofState(event.node, event.state));
  }

  #onStep(event: EventOf<'step'>): void {
    const { node, event: trigger, after, changed } = event;
    const isQuiet =
      this.hasOpenRow &&
      ((trigger.kind === 'start' && (this.#rows.length === 1 || this.#lastRow.mark === 'restart')) ||
        (trigger.kind === 'durable' && changed.length === 0));
    const row = isQuiet ? this.#lastRow : this.#startRow(event, rowKindOf(trigger), this.#arrivalLabel(trigger));
    const index = this.#rows.length - 1;
    if (trigger.kind === 'durable' && row.node === this.#column(node)) row.writeCount = (row.writeCount ?? 0) + 1;
    if (trigger.kind === 'message' || trigger.kind === 'reply') {
      const from = this.messages.recordArrival(trigger, node, index);
      // A message injected by the test scenario has no send event.
      if (from === undefined)
        this.messages.addArrow({
          from: index,
          to: index,
          sender: this.#column(trigger.from),
          receiver: this.#column(node),
          label: row.label,
          ...this.#phraseOf(trigger, trigger.from, row.label),
        });
      this.#recordVote(node, voteOf(event, this.#names.nameOf));
    }
    if (isQuiet && changed.length === 0) return;
    const change = mainChangeOf(event);
    if (change) this.#showEffect(change.text, change.kind);
    if (row.node === this.#column(node)) this.#addOutcomes(outcomesOf(event));
    this.#recordChange(node, this.#nodeChanges.ofState(node, after));
  }

  #arrivalLabel(trigger: NodeEvent): string | undefined {
    if (trigger.kind === 'message') return this.#messageLabel(trigger.message);
    return trigger.kind === 'reply' ? replyLabelOf(trigger.request, trigger.reply) : undefined;
  }

  #messageLabel(message: Message): string {
    return this.#names.rename(labelOf(message, this.#names.nameOf));
  }

  #phraseOf(content: Parameters<typeof phraseOf>[0], sender: string, label: string): Pick<Arrow, 'phrase'> {
    const phrase = this.#names.rename(phraseOf(content, sender) ?? label);
    return phrase === label || phrase.length > PHRASE_LENGTH_MAX ? {} : { phrase };
  }

  /** Handles a `leave` event, in which a node emits an effect (`departure`) such as a message or a disk write. */
  #onEffect(event: EventOf<'leave'>): void {
    const { node, departure } = event;
    const row = this.#continueRow(event, 'other');
    if (departure.kind === 'answer' || departure.kind === 'apply' || departure.kind === 'decide') {
      const takesPriority = departure.kind === 'decide' || row.effect === undefined;
      if (takesPriority && row.label !== effectLabel(departure)) this.#showEffect(effectLabel(departure));
      const result = describeResult(node, departure, this.#names.rename);
      row.results = [...(row.results ?? []), result].slice(-RESULTS_MAX);
      return;
    }
    if (departure.kind === 'persist') return this.#recordChange(node, this.#nodeChanges.ofWriteStart(node));
    const label =
      departure.kind === 'send'
        ? this.#messageLabel(departure.message)
        : replyLabelOf(departure.request, departure.reply);
    this.#sending = label;
    this.messages.recordSend(departure, node, {
      from: this.#rows.length - 1,
      sender: this.#column(node),
      receiver: this.#column(departure.to),
      label,
      ...this.#phraseOf(departure, node, label),
      token:
        departure.kind === 'send'
          ? tokenOf(departure.message, this.#names.nameOf)
          : replyTokenOf(departure.request, departure.reply),
    });
    if (departure.kind !== 'send') return;
    const vote = voteOf(event, this.#names.nameOf);
    if (!vote) return;
    this.#recordVote(node, vote);
    const conflict = this.#ownVotes.record(departure.message, vote);
    if (conflict === undefined) return;
    this.#showEffect(conflict);
    this.#addOutcomes([conflict]);
    this.#sending = undefined;
    // The line about the send stays last, so that further receivers can join it.
    row.lines.splice(-1, 0, `${node} ${conflict}`);
  }

  #onNetworkFault(event: EventOf<'network'>): void {
    if (this.hasOpenRow) this.#appendDescription(event);
    else this.#startRow(event, 'loss');
    this.messages.recordFate(event, this.#rows.length - 1);
  }

  #onLinks(event: EventOf<'links'>): void {
    this.#endPartition();
    const servers = this.#nodes.map(({ id }) => id).filter((id) => !isClient(id));
    const isAmongServers = event.cut.length > 0 && !event.cut.flat().some(isClient);
    const groups = isAmongServers ? groupsOf(servers, event.cut) : null;
    const sides = [...new Set(groups)].map((group) => servers.filter((_, i) => groups?.[i] === group).join(' '));
    this.#startRow(event, 'links', groups ? `partition: ${sides.join(' | ')}` : undefined);
    const from = this.#rows.length - 1;
    const cut = event.cut.map(([sender, receiver]) => [this.#column(sender), this.#column(receiver)] as const);
    if (cut.length > 0) this.#partitions.push({ from, to: from, groups, cut });
  }

  #endPartition(): void {
    const last = this.#partitions.at(-1);
    if (last && last.from === last.to) this.#partitions.splice(-1, 1, { ...last, to: this.#rows.length });
  }

  get #lastRow(): RowDraft {
    return this.#rows.at(-1) as RowDraft;
  }

  /** Adds the event to the last row if that belongs to the same node; otherwise starts a new row. */
  #continueRow(event: EventOf<'leave' | 'written'>, mark: RowKind): RowDraft {
    if (!this.hasOpenRow || this.#lastRowByNode.get(event.node) !== this.#rows.length - 1)
      return this.#startRow(event, mark);
    this.#appendDescription(event);
    return this.#lastRow;
  }

  #startRow(event: TraceEvent, mark: RowKind, label?: string): RowDraft {
    const description = descriptionOf(event);
    const row: RowDraft = {
      at: event.at,
      ...(isNumberedEvent(event) && { number: this.#eventNumber }),
      mark,
      label: label ?? description.label ?? '',
      opening: description.opening,
      lines: [],
      rawLines:
        event.kind === 'step'
          ? rawChangesOf(event, description.changes).map((one) => formatChange(event.node, one))
          : [],
    };
    if ('node' in event) {
      row.node = this.#column(event.node);
      this.#lastRowByNode.set(event.node, this.#rows.length);
    }
    this.#rows.push(row);
    this.#describe(event, description);
    this.#lastDescribed = event;
    return row;
  }

  #appendDescription(event: TraceEvent): void {
    const { lines } = this.#lastRow;
    const receiver = additionalReceiver(this.#lastDescribed, event);
    if (receiver === undefined) this.#describe(event, descriptionOf(event));
    else lines.push(`${lines.pop() ?? ''}, ${receiver}`);
    this.#lastDescribed = event;
  }

  /** Adds an event's lines to the last row, with short value names. The learner's prints stay as they are. */
  #describe(event: TraceEvent, { headline, changes = [], prints = [] }: EventDescription): void {
    const { lines, rawLines } = this.#lastRow;
    const message = messageIn(event);
    const alias = message && this.#names.aliasIn(message);
    if (alias && !this.#explained.has(alias.name)) {
      this.#explained.add(alias.name);
      lines.push(`${alias.name} stands for ${alias.value}`);
      rawLines.push(`${alias.name} has digest ${alias.digest}`);
    }
    const details = event.kind === 'step' ? changes.map((change) => `  ${formatChange(event.node, change)}`) : [];
    lines.push(...(event.kind === 'begin' ? describeBeginning(event) : [headline, ...details]).map(this.#names.rename));
    this.#addPrints(prints);
  }

  #addPrints(prints: readonly string[]): void {
    if (prints.length === 0) return;
    this.#lastRow.prints = prints;
    this.#lastRow.lines.push(...prints.map((line) => `  ${line}`));
  }

  #showEffect(effect: string, kind?: DiagramRow['effectKind']): void {
    const row = this.#lastRow;
    row.effect = effect;
    if (kind) row.effectKind = kind;
    else delete row.effectKind;
  }

  #column(node: string): number {
    return this.#nodes.findIndex(({ id }) => id === node);
  }

  #recordChange(node: string, change: Change): void {
    if (Object.keys(change).length === 0) return;
    const column = this.#column(node);
    const changes = this.#lastRow.changes ?? [];
    const earlier = changes.find((one) => one.node === column) ?? { node: column };
    const merged: NodeChange = {
      ...earlier,
      ...change,
      ...(change.state && { state: { ...earlier.state, ...change.state } }),
      ...(change.disk && { disk: { ...earlier.disk, ...change.disk } }),
    };
    this.#lastRow.changes = changes.includes(earlier)
      ? changes.with(changes.indexOf(earlier), merged)
      : [...changes, merged];
  }

  #recordVote(node: string, vote: ReceivedVote | undefined): void {
    if (vote) this.#recordChange(node, this.#nodeChanges.ofVote(node, vote));
  }

  #addOutcomes(outcomes: readonly string[]): void {
    const row = this.#lastRow;
    if (outcomes.length > 0) row.outcomes = [...(row.outcomes ?? []), ...outcomes.map(this.#names.rename)];
  }
}

/** An adapter begins a phrase with `then` if it follows the step's results. */
function compareOutcomes(a: Outcome, b: Outcome): number {
  const isLate = (outcome: Outcome): boolean => typeof outcome === 'string' && outcome.startsWith('then ');
  return Number(isLate(a)) - Number(isLate(b));
}

function rowKindOf(trigger: NodeEvent): RowKind {
  if (trigger.kind === 'timer' || trigger.kind === 'client') return trigger.kind;
  if (trigger.kind === 'durable') return 'write';
  return trigger.kind === 'start' ? 'other' : 'message';
}

/** Returns the receiver of `event` if it sends the same as `previous`, so that both can share a line. */
function additionalReceiver(previous: TraceEvent | undefined, event: TraceEvent): string | undefined {
  if (previous?.kind !== 'leave' || event.kind !== 'leave') return undefined;
  const [first, second] = [previous.departure, event.departure];
  if (!('to' in first) || !('to' in second)) return undefined;
  const isSame =
    previous.node === event.node &&
    describeEffect(event.node, first) === describeEffect(event.node, { ...second, to: first.to });
  return isSame ? second.to : undefined;
}
