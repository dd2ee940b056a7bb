import type { KvOperation } from '../../harness/node/kv.ts';
import { randomFor, type Random } from '../../harness/kernel/random.ts';
import { drawCounter } from '../../harness/suite/fuzz/generators.ts';
import type { Dimension } from '../../harness/suite/fuzz/space.ts';
import { drawStoredValue, oddKeys } from './generated-values.ts';
import type { Command, Operation } from './state.ts';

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
