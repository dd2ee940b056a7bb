import { canonicalText } from '../../harness/kernel/plain.ts';
import type { EmittedEffect, TraceEvent } from '../../harness/trace/events.ts';
import type { NodeEvent } from '../../harness/node/node.ts';
import type { Arrow } from '../../results/diagram.ts';

type Sent = Extract<EmittedEffect, { kind: 'send' | 'reply' }>;
type Received = Extract<NodeEvent, { kind: 'message' | 'reply' }>;
type NetworkEvent = Extract<TraceEvent, { kind: 'network' }>;

interface TrackedMessage {
  readonly arrow: Omit<Arrow, 'to' | 'fate'>;
  readonly type: string;
  readonly link: string;
  to?: number;
  fate?: NonNullable<Arrow['fate']>;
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

  recordSend(sent: Sent, from: string, arrow: TrackedMessage['arrow']): void {
    const link = `${from} ${sent.to}`;
    const type = sent.kind === 'send' ? sent.message.type : `${sent.request.type} reply`;
    const tracked: TrackedMessage = { arrow, type, link };
    this.#messages.push(tracked);
    this.#latest = tracked;
    const key = `${link} ${contentOf(sent)}`;
    const equalMessages = this.#byContent.get(key);
    if (equalMessages) equalMessages.push(tracked);
    else this.#byContent.set(key, [tracked]);
  }

  /**
   * Records an arrival in a diagram row. Returns the row in which the message was sent, or undefined if the test
   * scenario injected it.
   */
  recordArrival(received: Received, to: string, row: number): number | undefined {
    this.#latest = undefined;
    const equalMessages = this.#byContent.get(`${received.from} ${to} ${contentOf(received)}`) ?? [];
    const tracked =
      equalMessages.findLast((one) => one.to === undefined && one.fate !== 'lost' && one.fate !== 'cut') ??
      equalMessages.at(-1);
    if (!tracked) return undefined;
    if (tracked.to === undefined) tracked.to = row;
    // A duplicate gets its own arrow.
    else this.#messages.push({ ...tracked, to: row });
    return tracked.arrow.from;
  }

  /**
   * Records that a message was lost, dropped on a cut link or held back. The network event directly follows the send
   * or, if the link was cut in transit, occurs when the message was due.
   */
  recordFate({ what, from, to, message }: NetworkEvent): void {
    if (what === 'doubled') return;
    const matches = (one: TrackedMessage): boolean =>
      one.link === `${from} ${to}` && one.type === message && one.to === undefined && one.fate === undefined;
    const tracked = this.#latest && matches(this.#latest) ? this.#latest : this.#messages.find(matches);
    if (tracked) tracked.fate = what;
  }

  arrows(): readonly Arrow[] {
    return this.#messages.map(({ arrow, to, fate }) => ({
      ...arrow,
      ...(to !== undefined && { to }),
      ...(to === undefined && fate !== undefined && { fate }),
    }));
  }
}

function contentOf(one: Sent | Received): string {
  return one.kind === 'reply' ? canonicalText([one.request, one.reply]) : canonicalText(one.message);
}
