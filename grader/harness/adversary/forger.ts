import { frozenCopy, isRecord } from '../kernel/plain.ts';
import type { Lies } from '../node/behaviour.ts';
import type { Message, NodeId } from '../node/node.ts';
import { simulatedSigner } from '../signing/simulated-crypto.ts';
import type { LiesAtHand } from './shell-part.ts';

/** The protocol-specific information needed to forge messages for a Byzantine server. */
export interface ForgeryOptions {
  /** Functions that forge this protocol's messages. */
  readonly lies?: Lies;
  /** Set if the protocol signs its messages. */
  readonly isSigned?: true;
}

export interface MessageForger extends LiesAtHand {
  /** Forges a vote that names `other` as the voter but carries this server's signature. */
  inNameOf(message: Message, other: NodeId): Message | undefined;
}

/**
 * Binds a protocol's forging functions to the server `self`. They produce conflicting messages (`contradict`), extra
 * votes (`votesFor`), false acknowledgements (`acknowledge`) and false positive replies (`grant`). If the protocol uses
 * signatures, forged messages are signed with that server's key.
 */
export function createForger(
  { lies = {}, isSigned }: ForgeryOptions,
  self: NodeId,
  received: readonly Message[],
): MessageForger {
  const sign = (content: Message): Message => (isSigned ? simulatedSigner(self).sign(content) : content);
  const signIfDefined = (content: Message | undefined): Message | undefined => content && sign(content);
  return {
    contradict: (message) => {
      const other = lies.contradict?.(message, received);
      return other && ('signature' in message ? sign(other) : other);
    },
    votesFor: (message) => (lies.votesFor?.(message, self) ?? []).map(sign),
    acknowledge: (message) =>
      (lies.acknowledge?.(message, self) ?? []).map((ack) => ({ ...ack, message: sign(ack.message) })),
    grant: (request, behaviour) => lies.grant?.(request, behaviour),
    flip: (message, nth) => flipBit(message, nth),
    inNameOf: (message, other) => signIfDefined(lies.inNameOf?.(message, other)),
  };
}

type Path = readonly string[];

/**
 * Returns a copy of the message with one bit flipped in its `nth` integer, boolean or string (`nth` wraps around), or
 * the message itself if it has no such field. `type`, `signer` and `signature` are skipped: corrupting them makes the
 * message invalid rather than misleading.
 */
export function flipBit<T extends object>(message: T, nth: number): T {
  const paths = findFlippablePaths(message, []);
  const path = paths[nth % Math.max(1, paths.length)];
  return path ? frozenCopy(flipAt(message, path) as T) : message;
}

function findFlippablePaths(value: object, path: Path): Path[] {
  return Object.entries(value).flatMap(([field, item]) => {
    if (field === 'type' || field === 'signer' || field === 'signature') return [];
    if (isRecord(item)) return findFlippablePaths(item, [...path, field]);
    return flip(item) === undefined ? [] : [[...path, field]];
  });
}

function flipAt(value: object, [field = '', ...rest]: Path): object {
  const item = (value as Record<string, unknown>)[field];
  return { ...value, [field]: rest.length > 0 ? flipAt(item as object, rest) : flip(item) };
}

function flip(value: unknown): unknown {
  switch (typeof value) {
    case 'number':
      return Number.isSafeInteger(value) ? (value % 2 === 0 ? value + 1 : value - 1) : undefined;
    case 'boolean':
      return !value;
    case 'string':
      return value === '' ? undefined : String.fromCharCode(value.charCodeAt(0) ^ 1) + value.slice(1);
    default:
      return undefined;
  }
}
