import type { TimedOperation } from '../../../harness/checkers/linearizability/index.ts';
import type { KvOperation, KvReply } from '../../../harness/node/kv.ts';

/**
 * Each server saves all values in one file, and sends them in one message. Lengths are in characters. These limits
 * don't apply to `--bin`.
 */
const limits = { keyLength: 1000, valueLength: 100_000, keyCount: 20_000, totalLength: 1_000_000 } as const;

const formatCount = (count: number): string => count.toLocaleString('en-US');
const lengthOf = (value: unknown): number => (typeof value === 'string' ? value : JSON.stringify(value)).length;
const lengthOfKey = (key: string): number => lengthOf(JSON.parse(key));

export function limitLines(): readonly string[] {
  return [
    `A key can have ${formatCount(limits.keyLength)} characters, and a value ${formatCount(limits.valueLength)}.`,
    `A store can have ${formatCount(limits.keyCount)} keys, and ${formatCount(limits.totalLength)} characters in all.`,
  ];
}

interface StoredKey {
  /** The combined length of the key and its value. After a write with an unknown outcome, the longer value counts. */
  readonly length: number;
  readonly isConfirmed: boolean;
}

/** What a store holds according to its clients' history. Servers have no request that lists keys. */
export class StoreContents {
  readonly #keys = new Map<string, StoredKey>();
  #totalLength = 0;

  constructor(operations: readonly Pick<TimedOperation, 'call' | 'result'>[]) {
    for (const { call, result } of operations) this.record(call as KvOperation, result);
  }

  get keys(): ReadonlyMap<string, StoredKey> {
    return this.#keys;
  }

  /** A store may already be over the limits when it is opened. */
  get isOverLimit(): boolean {
    return this.#keys.size > limits.keyCount || this.#totalLength > limits.totalLength;
  }

  /** `result` is undefined if the outcome is unknown. */
  record(operation: KvOperation, result: unknown): void {
    const reply = result as KvReply | undefined;
    const old = this.#keys.get(operation.key);
    const value = reply?.type === 'read_ok' ? reply.value : newValueOf(operation);
    if (value === undefined || reply?.type === 'error' || (operation.type === 'cas' && !old && !reply)) return;
    const length = Math.max(lengthOfKey(operation.key) + lengthOf(value), reply ? 0 : (old?.length ?? 0));
    this.#keys.set(operation.key, { length, isConfirmed: reply !== undefined || old?.isConfirmed === true });
    this.#totalLength += length - (old?.length ?? 0);
  }

  /** Says which limit the operation would exceed. Whatever is stored can always be read, and made smaller. */
  findExceededLimit(operation: KvOperation): string | undefined {
    const old = this.#keys.get(operation.key);
    const keyLength = lengthOfKey(operation.key);
    if (!old && keyLength > limits.keyLength) return tooLong('key', keyLength, limits.keyLength);
    if (operation.type === 'read') return undefined;
    const valueLength = lengthOf(newValueOf(operation));
    const longest = Math.max(valueLength, operation.type === 'cas' ? lengthOf(operation.from) : 0);
    if (longest > limits.valueLength) return tooLong('value', longest, limits.valueLength);
    // A cas creates no key.
    if (!old && operation.type === 'cas') return undefined;
    const full = 'The store is full: the workbook allows';
    if (!old && this.#keys.size >= limits.keyCount)
      return `${full} ${formatCount(limits.keyCount)} keys. Reuse a key, or choose a new folder with --data.`;
    const growth = keyLength + valueLength - (old?.length ?? 0);
    return growth > 0 && this.#totalLength + growth > limits.totalLength
      ? `${full} ${formatCount(limits.totalLength)} characters in all. Shorten a value, or choose a new folder with --data.`
      : undefined;
  }
}

function newValueOf(operation: KvOperation): unknown {
  if (operation.type === 'read') return undefined;
  return operation.type === 'write' ? operation.value : operation.to;
}

function tooLong(noun: string, length: number, limit: number): string {
  return `This ${noun} has ${formatCount(length)} characters, but the workbook allows ${formatCount(limit)}. Use a shorter one.`;
}
