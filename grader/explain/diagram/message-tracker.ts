import { canonicalText } from '../../harness/kernel/plain.ts';
import type { Mutable } from '../../base/utility-types.ts';
import type { EmittedEffect, TraceEvent } from '../../harness/trace/events.ts';
import type { NodeEvent } from '../../harness/node/node.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import type { Arrow } from './diagram.ts';

type Sent = Extract<EmittedEffect, { kind: 'send' | 'reply' }>;
type Received = Extract<NodeEvent, { kind: 'message' | 'reply' }>;
type NetworkEvent = Extract<TraceEvent, { kind: 'network' }>;

interface TrackedMessage {
  readonly index: number;
  readonly arrow: Mutable<Arrow>;
  readonly type: string;
  readonly link: string;
}

/**
 * Matches received messages to sent ones. Receive events carry no message id, so an arrival is matched to the latest
 * undelivered equal message on its link, or treated as a duplicate if there is none. Receivers can't distinguish equal
 * messages either.
 */
export class MessageTracker {
  readonly #messages: TrackedMessage[] = [];
  /** The last message sent; cleared when any message arrives. */
  #latest: TrackedMessage | undefined;
  readonly #byContent = new Map<string, TrackedMessage[]>();
  /** The message that the next arrival or loss is about, if the caller knows it. */
  #expected: TrackedMessage | undefined;
  #firstChanged = 0;

  get count(): number {
    return this.#messages.length;
  }

  recordSend(sent: Sent, from: string, arrow: Arrow): void {
    const link = `${from} ${sent.to}`;
    const tracked = (this.#latest = this.#add({ arrow, type: typeOf(sent), link }));
    const key = `${link} ${contentOf(sent)}`;
    const equalMessages = this.#byContent.get(key);
    if (equalMessages) equalMessages.push(tracked);
    else this.#byContent.set(key, [tracked]);
  }

  /** Adds an arrow that no later event is matched to by its content. */
  addArrow(arrow: Arrow): void {
    this.#add({ arrow, type: '', link: '' });
  }

  /** Tells which message the next arrival or loss is about, so that it isn't matched by its content. */
  expect(index: number | undefined): void {
    this.#expected = index === undefined ? undefined : this.#messages[index];
  }

  /**
   * Records an arrival in a diagram row. Returns the row in which the message was sent, or undefined if the test
   * scenario injected it.
   */
  recordArrival(received: Received, to: string, row: number): number | undefined {
    this.#latest = undefined;
    const equalMessages = this.#byContent.get(`${received.from} ${to} ${contentOf(received)}`) ?? [];
    const tracked =
      this.#takeExpected() ??
      equalMessages.findLast(({ arrow }) => arrow.to === undefined && arrow.fate !== 'lost' && arrow.fate !== 'cut') ??
      equalMessages.at(-1);
    if (!tracked) return undefined;
    // A duplicate gets its own arrow.
    const index = tracked.arrow.to === undefined ? tracked.index : this.duplicate(tracked.index);
    const arrow = this.edit(index);
    arrow.to = row;
    delete arrow.fate;
    delete arrow.lostIn;
    return arrow.from;
  }

  /**
   * Records that a message was lost, dropped on a cut link or held back. The network event directly follows the send
   * or, if the link was cut in transit, occurs when the message was due.
   */
  recordFate({ what, from, to, message }: NetworkEvent, row: number): void {
    if (what === 'doubled') return;
    const matches = ({ link, type, arrow }: TrackedMessage): boolean =>
      link === `${from} ${to}` && type === message && arrow.to === undefined && arrow.fate === undefined;
    const tracked =
      this.#takeExpected() ?? (this.#latest && matches(this.#latest) ? this.#latest : this.#messages.find(matches));
    if (tracked) this.markLost(tracked.index, what, row);
  }

  markLost(index: number, fate: NonNullable<Arrow['fate']>, row: number): void {
    const arrow = this.edit(index);
    if (arrow.to !== undefined) return;
    arrow.fate = fate;
    if (row > arrow.from) arrow.lostIn = row;
  }

  /** Adds an undelivered copy of a message, and returns its index. */
  duplicate(index: number): number {
    const { arrow, ...original } = this.#messages[index] as TrackedMessage;
    const { to: _to, fate: _fate, lostIn: _lostIn, ...undelivered } = arrow;
    return this.#add({ ...original, arrow: undelivered }).index;
  }

  /** Returns an arrow for changing. */
  edit(index: number): Mutable<Arrow> {
    this.#firstChanged = Math.min(this.#firstChanged, index);
    return (this.#messages[index] as TrackedMessage).arrow;
  }

  /** Returns the arrows from the first that was added or changed since the last call. */
  take(): { readonly firstArrow: number; readonly arrows: readonly Arrow[] } {
    const firstArrow = this.#firstChanged;
    this.#firstChanged = this.#messages.length;
    return { firstArrow, arrows: this.#messages.slice(firstArrow).map(({ arrow }) => ({ ...arrow })) };
  }

  #add(message: Omit<TrackedMessage, 'index'>): TrackedMessage {
    const tracked = { ...message, index: this.#messages.length };
    this.#messages.push(tracked);
    return tracked;
  }

  #takeExpected(): TrackedMessage | undefined {
    const expected = this.#expected;
    this.#expected = undefined;
    return expected;
  }
}

function contentOf(one: Sent | Received): string {
  return one.kind === 'reply' ? canonicalText([one.request, one.reply]) : canonicalText(one.message);
}

/** Returns the one of the `earlier` events that sent what a step receives. */
export function findEmission(
  earlier: readonly TraceEvent[],
  { node, event: received }: StepEvent,
): TraceEvent | undefined {
  if (received.kind !== 'message' && received.kind !== 'reply') return undefined;
  const tracker = new MessageTracker();
  // Only messages of one type on one link can be confused.
  const isAlike = (one: Sent | Received, from: string, to: string): boolean =>
    from === received.from && to === node && typeOf(one) === typeOf(received);
  for (const [row, event] of earlier.entries()) {
    if (event.kind === 'network') tracker.recordFate(event, row);
    if (event.kind === 'leave' && 'to' in event.departure && isAlike(event.departure, event.node, event.departure.to))
      tracker.recordSend(event.departure, event.node, { from: row, sender: 0, receiver: 0, label: '' });
    if (event.kind === 'step' && 'from' in event.event && isAlike(event.event, event.event.from, event.node))
      tracker.recordArrival(event.event, node, row);
  }
  return earlier[tracker.recordArrival(received, node, earlier.length) ?? -1];
}

function typeOf(one: Sent | Received): string {
  return one.kind === 'reply' ? `${one.request.type} reply` : one.message.type;
}
