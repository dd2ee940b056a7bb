import { canonicalText } from '../../harness/kernel/plain.ts';
import type { Departure, TraceEvent } from '../../harness/trace/events.ts';
import type { NodeEvent } from '../../harness/node/node.ts';
import type { Arrow } from '../../results/diagram.ts';

type Sent = Extract<Departure, { kind: 'send' | 'reply' }>;
type Received = Extract<NodeEvent, { kind: 'message' | 'reply' }>;
type Told = Extract<TraceEvent, { kind: 'network' }>;

interface Flight {
  readonly arrow: Omit<Arrow, 'to' | 'fate'>;
  readonly type: string;
  readonly link: string;
  to?: number;
  fate?: NonNullable<Arrow['fate']>;
}

/**
 * The messages of a run, from departure to arrival. A trace doesn't number them: what arrives is the latest equal message on
 * its link that has not arrived yet, and a second copy where all have. Equal messages tell their receiver the same.
 */
export class UnderWay {
  readonly #flights: Flight[] = [];
  /** What has left since anything arrived. */
  #latest: Flight | undefined;
  readonly #byContent = new Map<string, Flight[]>();

  leave(sent: Sent, from: string, arrow: Flight['arrow']): void {
    const link = `${from} ${sent.to}`;
    const type = sent.kind === 'send' ? sent.message.type : `${sent.request.type} reply`;
    const flight: Flight = { arrow, type, link };
    this.#flights.push(flight);
    this.#latest = flight;
    const key = `${link} ${contentOf(sent)}`;
    const equals = this.#byContent.get(key);
    if (equals) equals.push(flight);
    else this.#byContent.set(key, [flight]);
  }

  /** The moment in which what arrives now had left; undefined for what nobody has sent, such as a script's message. */
  arrive(received: Received, to: string, moment: number): number | undefined {
    this.#latest = undefined;
    const equals = this.#byContent.get(`${received.from} ${to} ${contentOf(received)}`) ?? [];
    const flight =
      equals.findLast((one) => one.to === undefined && one.fate !== 'lost' && one.fate !== 'cut') ?? equals.at(-1);
    if (!flight) return undefined;
    if (flight.to === undefined) flight.to = moment;
    // The second copy is an arrow of its own.
    else this.#flights.push({ ...flight, to: moment });
    return flight.arrow.from;
  }

  /** The network tells of a message right after it has left, or, of what a cut link had still to bring, when it would have arrived. */
  tell({ what, from, to, message }: Told): void {
    if (what === 'doubled') return;
    const isIt = (one: Flight): boolean =>
      one.link === `${from} ${to}` && one.type === message && one.to === undefined && one.fate === undefined;
    const flight = this.#latest && isIt(this.#latest) ? this.#latest : this.#flights.find(isIt);
    if (flight) flight.fate = what;
  }

  arrows(): readonly Arrow[] {
    return this.#flights.map(({ arrow, to, fate }) => ({
      ...arrow,
      ...(to !== undefined && { to }),
      ...(to === undefined && fate !== undefined && { fate }),
    }));
  }
}

function contentOf(one: Sent | Received): string {
  return one.kind === 'reply' ? canonicalText([one.request, one.reply]) : canonicalText(one.message);
}
