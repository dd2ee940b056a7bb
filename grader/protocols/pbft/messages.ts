import type { Message, NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';

/**
 * A client's request for an operation. Each of its requests has a higher timestamp than the one before. Castro & Liskov
 * 1999, §4.1.
 */
export interface PbftRequest {
  readonly type: 'request';
  readonly op: Plain;
  readonly timestamp: number;
  readonly client: NodeId;
}

/** The primary gives a request its sequence number. §4.2. */
export interface PrePrepare {
  readonly type: 'pre-prepare';
  readonly view: number;
  readonly seq: number;
  /** The digest of the signed request. */
  readonly digest: string;
  readonly request: Signed<PbftRequest>;
}

/** A backup has accepted a pre-prepare. §4.2. */
export interface PbftPrepare {
  readonly type: 'prepare';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  /** The sender, as the message claims. Only the signature proves it. */
  readonly replica: NodeId;
  /** Other replicas' signed messages, relayed to expose equivocation. Used only in task 18. */
  readonly embeds?: readonly Signed<Ballot>[];
}

/** A replica has prepared a request. §4.2. */
export interface PbftCommit {
  readonly type: 'commit';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  readonly replica: NodeId;
  readonly embeds?: readonly Signed<Ballot>[];
}

/** The messages by which replicas agree on a request for a view and sequence number. Unrelated to Paxos ballots. */
export type Ballot = PrePrepare | PbftPrepare | PbftCommit;

/** A replica's result of executing a request. §4.1. */
export interface PbftReply {
  readonly type: 'reply';
  readonly view: number;
  /** The timestamp of the request. */
  readonly timestamp: number;
  readonly client: NodeId;
  readonly replica: NodeId;
  readonly result: Plain;
}

export type PbftMessage = PbftRequest | PrePrepare | PbftPrepare | PbftCommit | PbftReply;

/** Asks a client node to submit an operation. The client replies with `Invoked`. */
export interface Invoke {
  readonly op: Plain;
}

export interface Invoked {
  readonly result: Plain;
}

type Validator = (value: unknown) => boolean;

const isInteger = (value: unknown): boolean => typeof value === 'number' && Number.isSafeInteger(value);
const isString = (value: unknown): boolean => typeof value === 'string';
const areBallots = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.every(isBallot));

const voteShape = {
  view: isInteger,
  seq: isInteger,
  digest: isString,
  replica: isString,
  signer: isString,
  embeds: areBallots,
};

/** Field validators for each message type. A request's operation and a reply's result may be anything. */
const shapes: Readonly<Record<string, Readonly<Record<string, Validator>>>> = {
  'request': { timestamp: isInteger, client: isString, signer: isString },
  'pre-prepare': {
    view: isInteger,
    seq: isInteger,
    digest: isString,
    signer: isString,
    request: (value) => isPbftMessage(value) && (value as Message).type === 'request',
  },
  'prepare': voteShape,
  'commit': voteShape,
  'reply': { view: isInteger, timestamp: isInteger, client: isString, replica: isString, signer: isString },
};

/** The entries of `shapes`, precomputed because every message is validated several times. */
const shapeEntries: ReadonlyMap<unknown, readonly (readonly [string, Validator])[]> = new Map(
  Object.entries(shapes).map(([type, shape]) => [type, Object.entries(shape)]),
);

/** Whether a message is well formed. Handlers must still check its contents and signature. */
export function isPbftMessage(message: unknown): message is Signed<PbftMessage> {
  if (typeof message !== 'object' || message === null) return false;
  const fields = message as Readonly<Record<string, unknown>>;
  const shape = shapeEntries.get(fields['type']);
  return shape?.every(([field, isValid]) => isValid(fields[field])) ?? false;
}

/** Whether a message is a well-formed pre-prepare, prepare or commit. */
export function isBallot(message: unknown): message is Signed<Ballot> {
  return (
    isPbftMessage(message) &&
    (message.type === 'pre-prepare' || message.type === 'prepare' || message.type === 'commit')
  );
}
