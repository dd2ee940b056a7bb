import { short } from '../kernel/abridged-text.ts';
import type { Message, Milliseconds, NodeId } from '../node/node.ts';
import type { Emission, ProtocolTypes } from '../trace/typed-events.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';

/** The fields of a message or reply. Submitted code and Byzantine nodes may have put anything in them. */
export type Content = Readonly<Record<string, unknown>>;

/** A message or reply that a node has handled. */
export interface Delivery {
  /** The event's number in reports. */
  readonly number: number;
  readonly from: NodeId;
  readonly content: Content;
  /** For a reply, the message that it answers. */
  readonly request?: Message;
}

export interface TimedDelivery extends Delivery {
  readonly at: Milliseconds;
}

/** A node at the end of a run. `received`, `sent` and `emitted` start at its last restart. */
export interface FinalNode<Types extends ProtocolTypes = ProtocolTypes> {
  readonly id: NodeId;
  readonly state: Types['state'];
  /** Absent if a client has never written to its disk. */
  readonly disk: Types['disk'] | undefined;
  readonly hasRestarted: boolean;
  readonly received: readonly TimedDelivery[];
  readonly sent: readonly Content[];
  /** All its effects, including replies. */
  readonly emitted: readonly Emission[];
  /** When a timer or a delay last ended, if any has since the last restart. */
  readonly lastTimerAt?: Milliseconds;
}

/** A later message's answer may still be on its way when the run ends. */
export const ANSWER_MS = 200;

/** A client's request, at the event in which a server handled it. */
export interface ClientRequest<Types extends ProtocolTypes = ProtocolTypes> extends Pick<
  TimedDelivery,
  'number' | 'at'
> {
  readonly server: NodeId;
  /** The server's state when the request arrived. */
  readonly state: Types['state'];
  /** Absent if the test handed the request directly to the server. */
  readonly client?: NodeId;
  readonly content: unknown;
  readonly answer?: { readonly reply: unknown };
}

/** The end of a run that missed an expectation or a deadline. */
export interface StalledRun<Types extends ProtocolTypes = ProtocolTypes> {
  /** The node that missed it. */
  readonly waiting: FinalNode<Types>;
  /** The first name in the path that a script's expectation tests, such as `log`. Absent in a run's final phase. */
  readonly field: string | undefined;
  /** The correct, running servers that have a link to and from `waiting`. A server counts as linked to itself. */
  readonly reachable: readonly FinalNode<Types>[];
  readonly serverCount: number;
  /** The requests that are answered or overdue, in order. If `waiting` is a client, only those of its last operation. */
  readonly requests?: readonly ClientRequest<Types>[];
}

/** The node that must act next for the run to make progress. */
export interface StuckNode {
  readonly node: NodeId;
  /** Two or three short sentences. Each states a fact from the run or a requirement, never a guess at the cause. */
  readonly situation: readonly string[];
  /** The action that it owes, or the field that is stuck. */
  readonly wrong?: WrongFact | undefined;
  /** One or two lines with the values in its state, if the protocol doesn't keep private fields in `state.own`. */
  readonly values?: string;
  /** The deliveries to `node` that `situation` refers to. Reports show the last of them. */
  readonly evidence?: readonly Pick<Delivery, 'number'>[];
  /** The message of `node` whose answers it needs. The default is its last request or vote. */
  readonly awaits?: Content | undefined;
  /** The event in which a server handled the request that got no answer. Reports mark it. */
  readonly unanswered?: Pick<Delivery, 'number'> | undefined;
  /** Set if `node` has all that it needs, including its last write. */
  readonly reliesOnWrite?: boolean;
}

/** Returns undefined if the protocol has nothing to say about this node. May throw on a malformed state. */
export type StallExplainer<Types extends ProtocolTypes = ProtocolTypes> = (
  run: StalledRun<Types>,
) => StuckNode | undefined;

/** Returns the last request without an answer. A server may drop one that the client's next request has replaced. */
export function lastUnanswered(requests: readonly ClientRequest[]): ClientRequest | undefined {
  return requests.findLast(({ server, client }, i) =>
    requests.slice(i).every((later) => !later.answer || later.server !== server || later.client !== client),
  );
}

/** A message of some kind, such as `prevote nil`, and the node that it counts for. */
export interface LabelledMessage {
  readonly label: string;
  readonly from: NodeId;
}

/** Lists the senders of each kind of message: `promise from S1, S2; nack from S3`. */
export function listSenders(messages: readonly LabelledMessage[]): string {
  const senders = new Map<string, Set<NodeId>>();
  for (const { label, from } of messages) senders.set(label, (senders.get(label) ?? new Set<NodeId>()).add(from));
  return [...senders].map(([label, ids]) => `${label} from ${[...ids].sort().join(', ')}`).join('; ');
}

/** Builds a sentence such as `For view 2, it has received StartView from S3.` */
export function describeReceived(
  { hasRestarted }: Pick<FinalNode, 'hasRestarted'>,
  subject: string,
  messages: readonly LabelledMessage[],
): string {
  return `For ${subject}, it has received ${listSenders(messages) || `nothing${sinceRestart(hasRestarted)}`}.`;
}

/** Builds a sentence such as `It has sent prepare, but no commit.` `sent` has the messages in question. */
export function describeSent(
  { hasRestarted }: Pick<FinalNode, 'hasRestarted'>,
  types: readonly string[],
  sent: readonly Content[],
): string {
  const present = types.filter((type) => sent.some((message) => message['type'] === type));
  const absent = types.filter((type) => !present.includes(type));
  const parts = [
    ...(present.length > 0 ? [present.join(' and ')] : []),
    ...(absent.length > 0 ? [`no ${absent.join(' or ')}${sinceRestart(hasRestarted)}`] : []),
  ];
  return `It has sent ${parts.join(', but ')}.`;
}

/** Qualifies a statement about a node's messages, which are known only from its last restart on. */
export function sinceRestart(hasRestarted: boolean): string {
  return hasRestarted ? ' since its restart' : '';
}

/** Keeps the first delivery of each label and sender, so that retransmissions don't displace the others. */
export function withoutRepeats<Item extends LabelledMessage>(messages: readonly Item[]): readonly Item[] {
  const seen = new Set<string>();
  return messages.filter(({ label, from }) => !seen.has(`${from} ${label}`) && seen.add(`${from} ${label}`));
}

/** Labels deliveries with their message types, and drops retransmissions. */
export function labelByType(deliveries: readonly Delivery[]): readonly (LabelledMessage & Pick<Delivery, 'number'>)[] {
  return withoutRepeats(
    deliveries.map(({ number, from, content }) => ({ number, from, label: short(content['type']) })),
  );
}
