import { isRecord } from '../../harness/kernel/plain.ts';
import type { NodeEvent } from '../../harness/node/node.ts';
import { isClient } from '../../harness/node/node.ts';
import type { Departure, StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import {
  describeAnswer,
  describeApplied,
  describeOutcome,
  describeRequest,
  loreOf,
} from '../../harness/telling/describe.ts';
import { describeBehaviour } from '../../harness/telling/narrate-behaviour.ts';
import { narrateChanges } from '../../harness/telling/narrate.ts';
import { short } from '../../harness/kernel/short.ts';
import { isCounted, tellDeparture, tellEvent } from '../../harness/telling/transcript.ts';
import type { HeardVote, NameOf, Value } from '../../harness/protocol/look.ts';
import type { Arrow, Diagram, Fields, Mark, Moment, NodeChange, Partition } from '../../results/diagram.ts';
import { acceptanceIn, labelOf, namesIn, replyLabelOf, timerLabelOf, voteIn } from './labels.ts';
import { fieldsOf, standingOf } from './looks.ts';
import { groupsOf } from './partition.ts';
import { UnderWay } from './under-way.ts';
import '../../protocols/index.ts';

type Of<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { kind: Kind }>;
type Draft = { -readonly [Field in keyof Moment]: Moment[Field] } & { lines: string[] };
type Drawn = Omit<Diagram, 'ending'> & { readonly latest: ReadonlyMap<string, number> };

/** Draws a trace. `latest` has each node's last moment. */
export function drawRun(events: readonly TraceEvent[]): Drawn {
  const drawing = new Drawing(namesIn(events), busyIn(events));
  for (const event of events) drawing.add(event);
  return drawing.finish();
}

/** Servers, and the clients that do anything. */
function busyIn(events: readonly TraceEvent[]): (node: string) => boolean {
  const busy = new Set(
    events.flatMap((event) => (event.kind === 'step' && event.event.kind !== 'start' ? [event.node] : [])),
  );
  return (node) => !isClient(node) || busy.has(node);
}

class Drawing {
  readonly #nameOf: NameOf;
  readonly #isShown: (node: string) => boolean;
  readonly #nodes: { readonly id: string; readonly faulty?: string }[] = [];
  readonly #moments: Draft[] = [];
  readonly #latest = new Map<string, number>();
  readonly #eras: string[] = [];
  readonly #underWay = new UnderWay();
  readonly #unsent: Arrow[] = [];
  readonly #partitions: Partition[] = [];
  /** What is shown of each node, and of its disk. */
  readonly #shown = new Map<string, Readonly<Record<string, Value>>>();
  /** Who has voted for what, as each node has heard it. */
  readonly #heard = new Map<string, Map<string, Map<string, string[]>>>();
  /** Of the events that reports count. */
  #number = 0;

  /** What the last event sent: where a run ends with that, it is what matters. */
  #sending: string | undefined;
  /** The event that wrote the last line of the last moment. */
  #lastDescribed: TraceEvent | undefined;

  constructor(nameOf: NameOf, isShown: (node: string) => boolean) {
    this.#nameOf = nameOf;
    this.#isShown = isShown;
  }

  add(event: TraceEvent): void {
    if (isCounted(event)) this.#number += 1;
    if ('node' in event && !this.#isShown(event.node)) return;
    this.#sending = undefined;
    switch (event.kind) {
      case 'begin':
        return this.#begin(event);
      case 'step':
        return this.#step(event);
      case 'leave':
        return this.#leave(event);
      case 'written':
        this.#goOn(event, 'write', 'written').writes = true;
        return this.#show(event.node, 'disk', event.disk);
      case 'network':
        this.#underWay.tell(event);
        this.#describe(event);
        return;
      case 'links':
        return this.#links(event);
      case 'note':
        this.#open(event, 'note', event.text);
        return;
      case 'crash':
        this.#open(event, 'crash', 'crashes');
        this.#heard.delete(event.node);
        this.#show(event.node, 'state', {});
        return this.#show(event.node, 'disk', event.disk);
      case 'restart':
        this.#open(event, 'restart', 'restarts from its disk');
        return this.#show(event.node, 'state', event.state);
      default:
        this.#open(event, event.kind, event.kind === 'pause' ? 'pauses' : 'goes on');
    }
  }

  finish(): Drawn {
    if (this.#sending !== undefined) this.#last.effect = `sends ${this.#sending}`;
    this.#endPartition();
    return {
      nodes: this.#nodes,
      eras: this.#eras,
      moments: this.#moments,
      arrows: [...this.#underWay.arrows(), ...this.#unsent],
      partitions: this.#partitions,
      latest: this.#latest,
    };
  }

  #begin(event: Of<'begin'>): void {
    const { states, disks, adversaries = {}, after } = event;
    for (const id of Object.keys(states).filter(this.#isShown))
      this.#nodes.push({ id, ...(adversaries[id] && { faulty: describeBehaviour(adversaries[id]) }) });
    this.#open(event, 'begin', after ? `after ${after.events} events` : 'the run begins');
    for (const [node, state] of Object.entries(states).filter(([id]) => this.#isShown(id))) {
      this.#latest.set(node, 0);
      this.#show(node, 'state', state);
      this.#show(node, 'disk', disks[node] ?? {});
    }
    for (const [node, mark] of Object.entries(after?.stopped ?? {})) {
      const is = mark === 'crash' ? 'is down' : 'is paused';
      this.#open({ kind: 'note', at: event.at, text: `${node} ${is}` }, mark, is).node = this.#column(node);
    }
    this.#number = after?.events ?? 0;
  }

  #step(event: Of<'step'>): void {
    const { node, event: cause, after, changed } = event;
    const isQuiet =
      (cause.kind === 'start' && (this.#moments.length === 1 || this.#last.mark === 'restart')) ||
      (cause.kind === 'durable' && changed.length === 0);
    const moment = isQuiet ? this.#last : this.#open(event, markOf(cause), this.#labelOf(node, cause));
    const index = this.#moments.length - 1;
    if (cause.kind === 'message' || cause.kind === 'reply') {
      const from = this.#underWay.arrive(cause, node, index);
      // A script may speak for a node: then nothing has left it.
      if (from === undefined)
        this.#unsent.push({
          from: index,
          to: index,
          sender: this.#column(cause.from),
          receiver: this.#column(node),
          label: moment.label,
        });
      this.#hear(
        node,
        cause.kind === 'message' ? voteIn(cause.message, this.#nameOf) : acceptanceIn(cause.reply, cause.from),
      );
    }
    if (isQuiet && changed.length === 0) return;
    const effect = headlineOf(event);
    if (effect !== undefined) moment.effect = effect;
    this.#show(node, 'state', after);
  }

  #labelOf(node: string, cause: NodeEvent): string {
    switch (cause.kind) {
      case 'message':
        return labelOf(cause.message, this.#nameOf);
      case 'reply':
        return replyLabelOf(cause.request, cause.reply);
      case 'timer':
        return timerLabelOf(node, cause.name);
      case 'client':
        return `${isClient(node) ? '' : 'client: '}${describeRequest(cause.message)}`;
      case 'start':
        return 'starts';
      case 'durable':
        return 'written';
    }
  }

  #leave(event: Of<'leave'>): void {
    const { node, departure } = event;
    const moment = this.#goOn(event, 'other', departureLabel(departure));
    if (departure.kind === 'answer' || departure.kind === 'apply' || departure.kind === 'decide') {
      const isMost = departure.kind === 'decide' || moment.effect === undefined;
      if (isMost && moment.label !== departureLabel(departure)) moment.effect = departureLabel(departure);
      return;
    }
    if (departure.kind === 'persist') return;
    const label =
      departure.kind === 'send'
        ? labelOf(departure.message, this.#nameOf)
        : replyLabelOf(departure.request, departure.reply);
    this.#sending = label;
    this.#underWay.leave(departure, node, {
      from: this.#moments.length - 1,
      sender: this.#column(node),
      receiver: this.#column(departure.to),
      label,
    });
    if (departure.kind !== 'send') return;
    const vote = voteIn(departure.message, this.#nameOf);
    if (vote?.voter === node) this.#hear(node, vote);
  }

  #links(event: Of<'links'>): void {
    this.#endPartition();
    const [text = ''] = tellEvent(event);
    const servers = this.#nodes.map(({ id }) => id).filter((id) => !isClient(id));
    const groups = event.cut.length === 0 ? null : groupsOf(servers, event.cut);
    const sides = [...new Set(groups)].map((group) => servers.filter((_, i) => groups?.[i] === group).join(' '));
    this.#open(event, 'links', groups ? `partition: ${sides.join(' | ')}` : text);
    const from = this.#moments.length - 1;
    if (event.cut.length > 0) this.#partitions.push({ from, to: from, groups });
  }

  #endPartition(): void {
    const last = this.#partitions.at(-1);
    if (last && last.from === last.to) this.#partitions.splice(-1, 1, { ...last, to: this.#moments.length });
  }

  get #last(): Draft {
    return this.#moments.at(-1) as Draft;
  }

  /** What a node does goes into its moment, unless something else has happened meanwhile. */
  #goOn(event: Of<'leave' | 'written'>, mark: Mark, label: string): Draft {
    if (this.#latest.get(event.node) !== this.#moments.length - 1) return this.#open(event, mark, label);
    this.#describe(event);
    return this.#last;
  }

  #open(event: TraceEvent, mark: Mark, label: string): Draft {
    const moment: Draft = {
      at: event.at,
      ...(isCounted(event) && { number: this.#number }),
      mark,
      label,
      lines: [...tellEvent(event)],
    };
    if ('node' in event) {
      moment.node = this.#column(event.node);
      this.#latest.set(event.node, this.#moments.length);
    }
    this.#moments.push(moment);
    this.#lastDescribed = event;
    return moment;
  }

  #describe(event: TraceEvent): void {
    const { lines } = this.#last;
    const receiver = additionalReceiver(this.#lastDescribed, event);
    if (receiver === undefined) lines.push(...tellEvent(event));
    else lines.push(`${lines.pop() ?? ''}, ${receiver}`);
    this.#lastDescribed = event;
  }

  #column(node: string): number {
    return this.#nodes.findIndex(({ id }) => id === node);
  }

  readonly #eraOf = (name: string): number => {
    const known = this.#eras.indexOf(name);
    return known >= 0 ? known : this.#eras.push(name) - 1;
  };

  #show(node: string, what: 'state' | 'disk', state: StateCopy): void {
    const fields = { ...fieldsOf(state, this.#eraOf), ...(what === 'state' && this.#certificates(node)) };
    const standing = what === 'state' ? standingOf(state, this.#eraOf, node) : undefined;
    this.#change(node, what, fields, standing);
  }

  /** Notes what is different from what was shown. */
  #change(
    node: string,
    what: 'state' | 'disk',
    fields: Readonly<Record<string, Value>>,
    standing?: NodeChange['standing'],
  ): void {
    const key = `${what} ${node}`;
    const before = this.#shown.get(key) ?? {};
    this.#shown.set(key, fields);
    const changed = Object.entries(fields).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]),
    );
    const gone = Object.keys(before).filter((name) => !(name in fields));
    if (changed.length + gone.length === 0) return;
    const different: Fields = Object.fromEntries<Value | null>([
      ...changed,
      ...gone.map((name) => [name, null] as const),
    ]);
    const column = this.#column(node);
    const changes = [...(this.#last.changes ?? [])];
    const place = changes.findIndex((one) => one.node === column);
    const earlier = changes[place] ?? { node: column };
    changes.splice(place < 0 ? changes.length : place, 1, {
      ...earlier,
      [what]: { ...earlier[what], ...different },
      ...(standing && { standing }),
    });
    this.#last.changes = changes;
  }

  #hear(node: string, vote: HeardVote | undefined): void {
    if (!vote) return;
    const places = this.#heard.get(node) ?? new Map<string, Map<string, string[]>>();
    const values = places.get(vote.place) ?? new Map<string, string[]>();
    const voters = values.get(vote.value) ?? [];
    if (!voters.includes(vote.voter)) voters.push(vote.voter);
    this.#heard.set(node, places.set(vote.place, values.set(vote.value, voters)));
    this.#change(node, 'state', { ...this.#shown.get(`state ${node}`), ...this.#certificates(node) });
  }

  #certificates(node: string): Readonly<Record<string, Value>> {
    const places = [...(this.#heard.get(node) ?? [])];
    return Object.fromEntries(
      places.map(([place, values]) => [
        place,
        [...values].map(([value, voters]) => `${value}: ${[...voters].sort().join(' ')}`).join(', '),
      ]),
    );
  }
}

function markOf(cause: NodeEvent): Mark {
  if (cause.kind === 'timer' || cause.kind === 'client') return cause.kind;
  if (cause.kind === 'durable') return 'write';
  return cause.kind === 'start' ? 'other' : 'message';
}

function departureLabel(departure: Departure): string {
  switch (departure.kind) {
    case 'answer':
      return `answers ${describeOutcome(departure.reply) ?? describeAnswer(departure.reply)}`;
    case 'apply':
      return describeApplied(departure);
    case 'decide':
      return `decides ${short(isRecord(departure.value) && 'value' in departure.value ? departure.value['value'] : departure.value)}`;
    case 'persist':
      return 'writes';
    default:
      return 'sends';
  }
}

/** Describes the most important change of a step. The node's name is omitted, because its column shows it. */
function headlineOf(event: Of<'step'>): string | undefined {
  const field = loreOf(event.before).headlineField?.(event);
  const line = narrateChanges(field === undefined ? event : { ...event, changed: [field] }).at(-1);
  return line?.trim().replace(`${event.node} `, '');
}

/** Returns the receiver of `event` if it sends the same as `previous`, so that both can share a line. */
function additionalReceiver(previous: TraceEvent | undefined, event: TraceEvent): string | undefined {
  if (previous?.kind !== 'leave' || event.kind !== 'leave') return undefined;
  const [first, second] = [previous.departure, event.departure];
  if (!('to' in first) || !('to' in second)) return undefined;
  const isSame = tellDeparture(previous.node, first) === tellDeparture(event.node, { ...second, to: first.to });
  return isSame ? second.to : undefined;
}
