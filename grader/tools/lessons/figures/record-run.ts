import { capitalize } from '../../../base/text/grammar.ts';
import type { Envelope } from '../../../harness/cluster/fleet-environment.ts';
import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { RunEnding } from '../../../explain/run-transcript.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { traceTail } from '../../../explain/transcript/trace-tail.ts';
import { diagramOfEvents } from '../../../learning/report/diagram/diagram-of.ts';
import type { Diagram, DiagramRow } from '../../../explain/diagram/diagram.ts';

/** The part of a run that a figure shows. Positions count the events that came before. */
export interface Excerpt {
  readonly start: number;
  /** The figure's column headings, by node. */
  readonly headings: Readonly<Record<NodeId, string>>;
  /** The messages that were sent before `start`, and are delivered or lost after it. */
  readonly earlierMessages: readonly Envelope[];
  readonly notes: readonly ExcerptNote[];
}

export interface ExcerptNote {
  readonly position: number;
  readonly text: string;
  readonly node: NodeId | undefined;
}

/** Draws an excerpt for the cluster view. The first row introduces the nodes, and notes and losses have rows. */
export function recordRun(events: readonly TraceEvent[], excerpt: Excerpt, ending: RunEnding | undefined): Diagram {
  const diagram = diagramOfEvents(excerptEvents(events, excerpt, ending !== undefined), ending);
  const whole = diagramOfEvents(events);
  if (!diagram || !whole) throw new Error('The trace has no beginning.');
  const reword = (row: DiagramRow): DiagramRow => {
    if (row.mark === 'begin') return { ...row, ...statement(introduce(excerpt.headings)) };
    // A test's note is only a plan, but a figure's note is a fact.
    return row.mark === 'note'
      ? { ...row, ...statement(row.label.replace(/^plan: /, '')), lines: row.lines.slice(1) }
      : row;
  };
  return {
    ...diagram,
    rows: withEarlierVotes(diagram, whole).map(reword),
    // An example may inject a request of a client that the run doesn't have.
    arrows: diagram.arrows.filter(({ sender, receiver }) => sender >= 0 && receiver >= 0),
  };
}

function statement(text: string): Pick<DiagramRow, 'label' | 'opening'> {
  return { label: text, opening: { kind: 'statement', text } };
}

/** Returns the excerpt's rows with the tallies of the whole run, which also count the votes of the set-up. */
function withEarlierVotes({ nodes, rows }: Diagram, whole: Diagram): readonly DiagramRow[] {
  return rows.map((row) => {
    const changes = row.changes?.map((change) => {
      if (row.mark !== 'begin' && !change.tallies) return change;
      const { tallies } =
        whole.rows
          .flatMap((one) => (one.at <= row.at ? (one.changes ?? []) : []))
          .findLast((one) => one.tallies && whole.nodes[one.node]?.id === nodes[change.node]?.id) ?? {};
      return tallies ? { ...change, tallies } : change;
    });
    return changes ? { ...row, changes } : row;
  });
}

function excerptEvents(events: readonly TraceEvent[], excerpt: Excerpt, hasEnding: boolean): readonly TraceEvent[] {
  if (excerpt.start === events.length) throw new Error('The figure shows no event. Take a step after `startDrawing`.');
  // The first row shows every node as up, so a crash that ends the set-up is shown too.
  const start = events.slice(0, excerpt.start).findLastIndex(({ kind }) => kind !== 'crash') + 1;
  const shown = events.slice(start);
  const setUp = traceTail(events, shown.length).slice(0, -shown.length);
  const sends = events.slice(0, start).filter((event) => excerpt.earlierMessages.some((one) => isSendOf(event, one)));
  const notesAt = (position: number): readonly TraceEvent[] => {
    // A violation must stay in the last row.
    if (hasEnding && position === events.length) return [];
    const notes = excerpt.notes.filter((note) => note.position === position && !isRedundant(note, events));
    const texts = [...notes.map(describeNote), ...describeLossesAt(events, position, start)];
    return texts.map((text) => ({ kind: 'note', at: events[position - 1]?.at ?? 0, text }));
  };
  return [
    ...[...setUp, ...sends].map((event) => ({ ...event, at: events[start - 1]?.at ?? 0 })),
    ...notesAt(start),
    ...shown.flatMap((event, i) => [...(isIdleTimer(event, shown[i + 1]) ? [] : [event]), ...notesAt(start + i + 1)]),
  ];
}

/** Describes the consecutive losses that begin at a position, if any do. */
function describeLossesAt(events: readonly TraceEvent[], position: number, start: number): readonly string[] {
  if (position > start && isLoss(events[position - 1])) return [];
  const end = events.findIndex((event, i) => i >= position && !isLoss(event));
  const losses = events.slice(position, end < 0 ? undefined : end).filter(isLoss);
  const [first] = losses;
  if (!first) return [];
  const isBroadcast = losses.every(({ from, message }) => from === first.from && message === first.message);
  const receivers = [...new Set(losses.map(({ to }) => to))].join(', ');
  const what = isBroadcast ? `${first.message} from ${first.from} to ${receivers}` : `${losses.length} messages`;
  return [`The network loses ${what}`];
}

/** Whether a timer fires without any effect. Its row would only make the viewer wait. */
function isIdleTimer(event: TraceEvent, next: TraceEvent | undefined): boolean {
  return event.kind === 'step' && event.event.kind === 'timer' && event.changed.length === 0 && next?.kind !== 'leave';
}

function isLoss(event: TraceEvent | undefined): event is Extract<TraceEvent, { kind: 'network' }> {
  return event?.kind === 'network' && event.what === 'lost';
}

function isSendOf(event: TraceEvent, { from, to, id, message, reply }: Envelope): boolean {
  if (event.kind !== 'leave' || event.node !== from) return false;
  const { departure } = event;
  if (departure.kind !== 'send' && departure.kind !== 'reply') return false;
  const request = departure.kind === 'send' ? departure.message : departure.request;
  return (
    departure.kind === (reply ? 'reply' : 'send') &&
    departure.to === to &&
    departure.id === id &&
    canonicalText(request) === canonicalText(message)
  );
}

/** Whether the note announces a client's request, a crash or a restart, which have rows of their own. */
function isRedundant({ position, node }: ExcerptNote, events: readonly TraceEvent[]): boolean {
  const next = events[position];
  if (!next || !('node' in next) || next.node !== node) return false;
  return next.kind === 'crash' || next.kind === 'restart' || (next.kind === 'step' && next.event.kind === 'client');
}

function describeNote({ node, text }: ExcerptNote): string {
  const line = text.replaceAll('\n', ' ');
  return node === undefined ? capitalize(line) : `${node}: ${line}`;
}

/** Says what the headings say, such as `The run starts with S1 (leader), S2 (follower)`. */
function introduce(headings: Excerpt['headings']): string {
  const descriptions = Object.entries(headings).flatMap(([node, heading]) => {
    const text = heading
      .replace(new RegExp(`^${node}\\b[,\\s]*`), '')
      .replaceAll(/\n(?=log|snapshot)/g, ', ')
      .replaceAll('\n', ' ');
    return text === '' ? [] : [`${node} (${text})`];
  });
  return descriptions.length === 0 ? 'The run starts' : `The run starts with ${descriptions.join(', ')}`;
}
