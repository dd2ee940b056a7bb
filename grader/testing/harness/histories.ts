import { randomFor, type Random } from '../../harness/kernel/random.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Operation, Specification } from '../../harness/checkers/linearizability/specification.ts';

export interface HistoryOptions {
  readonly specification: Specification;
  readonly clients: number;
  readonly operations: number;
  /** Generates an operation's request. `count` is the number of operations started before it. */
  readonly call: (random: Random, count: number) => Plain;
  /** How many operations in ten never return. */
  readonly indefinitePerTen?: number;
  /** Replaces the real result with the one to record. */
  readonly corrupt?: (random: Random, call: Plain, result: Plain, count: number) => Plain;
  /** How many events in ten have the same time as the previous one. */
  readonly tiesPerTen?: number;
}

interface PendingOperation {
  readonly id: number;
  readonly call: Plain;
  readonly invokedAt: number;
  readonly isIndefinite: boolean;
  effect?: { readonly result: Plain };
}

/**
 * Generates a random history, which is linearizable unless `corrupt` changes results. Each operation takes effect
 * between its call and its return; one that never returns may do so later or not at all.
 */
export function generateHistory(seed: number, options: HistoryOptions): readonly Operation[] {
  const { specification, clients, operations, call, indefinitePerTen = 0, tiesPerTen = 0, corrupt } = options;
  const random = randomFor(seed, 'history');
  const states = new Map<string, Plain>();
  const pending: (PendingOperation | undefined)[] = Array.from({ length: clients }, () => undefined);
  const history: Operation[] = [];
  const abandoned: PendingOperation[] = [];
  let [now, started] = [0, 0];
  const takeEffect = (one: PendingOperation): void => {
    const key = specification.keyOf?.(one.call) ?? '';
    const { state, result } = specification.apply(states.has(key) ? states.get(key) : specification.initial, one.call);
    states.set(key, state);
    one.effect = { result };
  };
  const invoke = (client: number): void => {
    const id = started++;
    pending[client] = {
      id,
      call: call(random, id),
      invokedAt: now,
      isIndefinite: random.between(1, 10) <= indefinitePerTen,
    };
  };
  const end = (client: number, one: PendingOperation): void => {
    pending[client] = undefined;
    const { id, invokedAt } = one;
    const operation: Operation = { id, client: `C${client + 1}`, call: one.call, invokedAt };
    if (one.isIndefinite || !one.effect) {
      history.push(operation);
      if (!one.effect) abandoned.push(one);
      return;
    }
    const { result } = one.effect;
    history.push({ ...operation, returnedAt: now, result: corrupt ? corrupt(random, one.call, result, id) : result });
  };
  while (started < operations || pending.some((one) => one !== undefined)) {
    if (random.between(1, 10) > tiesPerTen) now++;
    const delayed =
      abandoned.length > 0 && random.between(1, 4) === 1
        ? abandoned.splice(random.between(0, abandoned.length - 1), 1)[0]
        : undefined;
    if (delayed) takeEffect(delayed);
    const client = random.between(0, clients - 1);
    const one = pending[client];
    if (!one) {
      if (started < operations) invoke(client);
    } else if (one.isIndefinite && random.between(1, 2) === 1) end(client, one);
    else if (!one.effect) takeEffect(one);
    else end(client, one);
  }
  return history.sort((a, b) => a.id - b.id);
}

/** Creates a generator of random read, write and compare-and-swap calls. */
export function randomRegisterCalls({
  keys,
  values,
  casPerTen = 3,
  readsPerTen = 4,
}: {
  readonly keys: number;
  readonly values: number;
  readonly casPerTen?: number;
  readonly readsPerTen?: number;
}) {
  return (random: Random): Plain => {
    const key = 'xyzuvwabcd'[random.between(0, keys - 1)] as string;
    const value = (): number => random.between(1, values);
    const draw = random.between(1, 10);
    if (draw <= readsPerTen) return { type: 'read', key };
    return draw <= readsPerTen + casPerTen
      ? { type: 'cas', key, from: value(), to: value() }
      : { type: 'write', key, value: value() };
  };
}

/**
 * Creates a function that replaces `perHundred` percent of read and compare-and-swap results with random plausible
 * ones.
 */
export function corruptRegisterResults({
  values,
  perHundred,
}: {
  readonly values: number;
  readonly perHundred: number;
}) {
  return (random: Random, call: Plain, result: Plain): Plain => {
    if (random.between(1, 100) > perHundred) return result;
    const { type } = call as { readonly type: string };
    // Error 20 means that the key doesn't exist, and 22 that the comparison failed.
    const alternatives: Plain[] = [{ type: 'error', code: 20 }];
    if (type === 'read') for (let value = 1; value <= values; value++) alternatives.push({ type: 'read_ok', value });
    if (type === 'cas') alternatives.push({ type: 'cas_ok' }, { type: 'error', code: 22 });
    return type === 'write' ? result : random.pick(alternatives);
  };
}
