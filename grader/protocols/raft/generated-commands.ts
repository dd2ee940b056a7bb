import { isRecord } from '../../harness/kernel/plain.ts';
import { randomFor, type Random } from '../../harness/kernel/random.ts';
import type { KvOperation } from '../../harness/node/kv.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { drawList, edgeValues, drawCounter } from '../../harness/suite/fuzz/generators.ts';
import type { Dimension } from '../../harness/suite/fuzz/space.ts';
import type { Command, Operation } from './state.ts';

/** Keys that collide with each other, or with JavaScript's own properties, in careless code. */
export const oddKeys: readonly string[] = [
  ...['x', 'y', 'X', ' x', '', '0', '1', '01', 'a.b', 'a:b'],
  ...['__proto__', 'constructor', 'toString', 'length'],
];

/** Values that look like replies, or like encodings of other values. */
const misleadingValues: readonly Plain[] = [
  ...['unknown', 'no such key', 'undefined', '[1,2]', '{}'],
  ...[{ ok: false, error: 'unknown' }, { type: 'error', code: 20 }, { value: null }, [['a', 1]]],
];

function drawJson(random: Random, depth: number): Plain {
  if (depth === 0 || !random.chance(0.4)) return random.pick([...edgeValues, ...misleadingValues]);
  const items = drawList(random, 3, () => drawJson(random, depth - 1));
  return random.chance(0.5) ? Object.fromEntries(items.map((item) => [random.pick(oddKeys), item])) : items;
}

/** Draws a value that a client may write: any JSON except null by itself. */
export function drawStoredValue(random: Random): Plain {
  return drawJson(random, 3) ?? 0;
}

/** Returns an equal value whose objects list their fields in the opposite order. */
export function withFieldsReversed(value: Plain): Plain {
  if (Array.isArray(value)) return value.map(withFieldsReversed);
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .toReversed()
      .map(([key, item]) => [key, withFieldsReversed(item)]),
  );
}

/** Draws a JSON value that differs from `value` in at most one place. */
export function drawSimilarValue(random: Random, value: Plain): Plain {
  if (typeof value !== 'object' || value === null)
    return random.pick([String(value), Number(value) || 0, Boolean(value), null, [value], drawJson(random, 0)]);
  const fields = Object.entries(value) as [string, Plain][];
  const at = random.between(0, Math.max(0, fields.length - 1));
  const changed = random.pick<() => [string, Plain][]>([
    () => fields.map(([key, item], i) => [key, i === at ? drawSimilarValue(random, item) : item]),
    () => fields.map(([key, item], i) => [i === at ? random.pick(oddKeys) : key, item]),
    () => fields.toSpliced(at, 1),
    () => [...fields, [random.pick(oddKeys), random.pick([null, 0, {}])]],
    () => fields.toReversed(),
  ])();
  return Array.isArray(value) === random.chance(0.15) ? Object.fromEntries(changed) : changed.map(([, item]) => item);
}

/** Draws an endless series of operations on so few keys and values that each result depends on earlier operations. */
export function drawOperations(random: Random): (id: number | string) => Operation {
  const keys = [random.pick(oddKeys), random.pick(oddKeys)];
  const values = [1, drawStoredValue(random), drawStoredValue(random)];
  const seed = random.between(0, 255);
  return (id) => {
    const source = randomFor(seed, `operation ${id}`);
    const [op, key] = [
      source.pick(['put', 'put', 'put', 'get', 'get', 'get', 'cas', 'cas', 'delete'] as const),
      source.pick(keys),
    ];
    if (op === 'cas') return { op, key, expected: source.pick(values), value: source.pick(values) };
    return op === 'put' ? { op, key, value: source.pick(values) } : { op, key };
  };
}

/** Draws a series of operations for task 10's clients, which cannot delete. */
export function drawKvOperations(random: Random): (count: number) => KvOperation {
  const operationOf = drawOperations(random);
  return (count) => {
    const operation = operationOf(count) as Exclude<Operation, { op: 'noop' }>;
    const { key } = operation;
    if (operation.op === 'cas') return { type: 'cas', key, from: operation.expected, to: operation.value };
    return operation.op === 'put' ? { type: 'write', key, value: operation.value } : { type: 'read', key };
  };
}

/** These collide if code joins them to a seq without a separator, ignores case, or parses them. */
const similarClientIds: readonly string[] = ['c1', 'c11', 'C1', '1', '01', 'c1:1'];

/** Draws a series of requests with retries, late copies, gaps in the numbering and commands outside any session. */
export function drawRequests(random: Random): (count: number) => Command {
  const operationOf = drawOperations(random);
  const clientCount = random.pick([1, 2, 3, 6, 40, 150]);
  const firstSeq = drawCounter(random);
  const seed = random.between(0, 255);
  return (count) => {
    const source = randomFor(seed, `request ${count}`);
    if (source.chance(0.2)) return operationOf(count);
    const client = source.between(0, clientCount - 1);
    const clientId = similarClientIds[client] ?? `client ${client}`;
    const latest = Math.floor(count / (2 * clientCount));
    const seq = firstSeq + (client % 3) + (source.chance(0.2) ? source.between(0, latest) : latest);
    return { clientId, seq, ...operationOf(`${clientId} ${seq}`) };
  };
}

/** The dimensions for nodes that have task 7's apply channel and sessions. */
export const sessionDimensions = {
  commands: {
    'requests and retries': (_settings, random) => {
      const commandOf = drawRequests(random);
      return { command: (count) => ({ command: commandOf(count) }) };
    },
  },
  machines: {
    'fast state machines': {},
    'erratic state machines': { machine: { workMsMin: 0, workMsMax: 30 }, stabilizes: true },
    'very slow state machines': { machine: { workMsMin: 50, workMsMax: 300 }, stabilizes: true },
  },
} as const satisfies Record<string, Dimension>;
