import { describe, expect, test } from 'vitest';
import {
  generateHistory,
  randomRegisterCalls,
  corruptRegisterResults,
  type HistoryOptions,
} from '../../../testing/harness/histories.ts';
import { traceOf } from '../../../testing/harness/history-trace.ts';
import { isLinearizableByBruteForce } from '../../../testing/harness/wing-gong.ts';
import { sampleSize } from '../../../testing/sample.ts';
import type { Plain } from '../../node/plain.ts';
import { CheckerSet, type Checker } from '../../trace/checker.ts';
import { checkLinearizable, isViolated } from './check.ts';
import { linearizability } from './fold.ts';
import { registerSpecification, type Operation, type Specification } from './specification.ts';

/** The time at which the incremental checker reports a violation, if it does. */
function violationTime(history: readonly Operation[], specification: Specification): number | undefined {
  const set = new CheckerSet([linearizability({ specification }) as Checker]);
  return traceOf(history).find((event) => set.step(event) !== undefined)?.at;
}

/**
 * Asserts that the offline and incremental checkers agree with brute force and blame the same operation. Returns
 * whether the history is linearizable.
 */
function expectAgreement(history: readonly Operation[], specification: Specification, name: string): boolean {
  const isLinearizable = isLinearizableByBruteForce(history, specification);
  const verdict = checkLinearizable(history, specification);
  expect(verdict.verdict, name).toBe(isLinearizable ? 'linearizable' : 'violated');
  expect(isViolated(history, specification), name).toBe(!isLinearizable);
  expect(violationTime(history, specification), name).toBe(
    verdict.verdict === 'violated' ? verdict.operation.returnedAt : undefined,
  );
  return isLinearizable;
}

function smallHistoryOptions(seed: number): HistoryOptions {
  const values = 1 + (seed % 4);
  return {
    specification: registerSpecification,
    clients: 2 + (seed % 3),
    operations: 4 + (seed % 5),
    call: randomRegisterCalls({ keys: 1 + (seed % 2), values, casPerTen: seed % 6, readsPerTen: 2 + (seed % 4) }),
    indefinitePerTen: seed % 5,
    tiesPerTen: seed % 2 === 0 ? 0 : 3,
    corrupt: corruptRegisterResults({ values, perHundred: [0, 20, 70][seed % 3] as number }),
  };
}

test('the offline and incremental checkers agree with brute force on small random histories', () => {
  const histories = sampleSize(10_000);
  let linearizableCount = 0;
  for (let seed = 1; seed <= histories; seed++) {
    if (expectAgreement(generateHistory(seed, smallHistoryOptions(seed)), registerSpecification, `seed ${seed}`))
      linearizableCount++;
  }
  expect(linearizableCount).toBeGreaterThan(0.3 * histories);
  expect(linearizableCount).toBeLessThan(0.8 * histories);
});

/** The hints (`keyOf`, `isRead`, `isBlind`) must affect speed only. */
test('agrees with brute force when the specification has no hints', () => {
  const { initial, apply, accepts } = registerSpecification;
  for (let seed = 1; seed <= sampleSize(2000); seed++)
    expectAgreement(
      generateHistory(seed, { ...smallHistoryOptions(seed), call: randomRegisterCalls({ keys: 1, values: 2 }) }),
      { initial, apply, ...(accepts && { accepts }) },
      `seed ${seed}`,
    );
});

/** A FIFO queue. It has no blind operations, and `take` both reads and changes the state. */
const queue: Specification = {
  initial: [],
  apply(state, call) {
    const items = state as readonly Plain[];
    if (call !== 'take') return { state: [...items, call], result: 'ok' };
    const [first = 'empty', ...rest] = items;
    return { state: rest, result: first };
  },
};

test('agrees with brute force on a queue specification', () => {
  let linearizableCount = 0;
  for (let seed = 1; seed <= 1000; seed++) {
    const history = generateHistory(seed, {
      specification: queue,
      clients: 3,
      operations: 7,
      call: (random) => (random.chance(0.5) ? 'take' : random.between(1, 2)),
      indefinitePerTen: seed % 3,
      corrupt: (random, call, result) =>
        call === 'take' && random.chance(0.1) ? random.pick<Plain>(['empty', 1, 2]) : result,
    });
    if (expectAgreement(history, queue, `seed ${seed}`)) linearizableCount++;
  }
  expect(linearizableCount).toBeGreaterThan(300);
  expect(linearizableCount).toBeLessThan(900);
});

const write = (value: Plain): Plain => ({ type: 'write', key: 'x', value });
const read: Plain = { type: 'read', key: 'x' };
const ok: Plain = { type: 'write_ok' };
const readOk = (value: Plain): Plain => ({ type: 'read_ok', value });
const cas = (from: Plain, to: Plain): Plain => ({ type: 'cas', key: 'x', from, to });

let ids = 0;
const completed = (call: Plain, result: Plain, invokedAt: number, returnedAt: number): Operation => ({
  id: ids,
  client: `C${++ids}`,
  call,
  result,
  invokedAt,
  returnedAt,
});
const indefiniteOperation = (call: Plain, invokedAt: number): Operation => ({
  id: ids,
  client: `C${++ids}`,
  call,
  invokedAt,
});

const verdictOf = (...history: readonly Operation[]) => checkLinearizable(history, registerSpecification);

describe('register', () => {
  test('reports a stale read with the results it could have returned', () => {
    const stale = completed(read, readOk(1), 5, 6);
    expect(verdictOf(completed(write(1), ok, 1, 2), completed(write(2), ok, 3, 4), stale)).toEqual({
      verdict: 'violated',
      key: 'x',
      operation: stale,
      possible: [readOk(2)],
    });
  });

  test('treats operations as concurrent when one returns at the instant the other is invoked', () => {
    expect(
      verdictOf(completed(write(1), ok, 1, 2), completed(write(2), ok, 3, 5), completed(read, readOk(1), 5, 6)),
    ).toEqual({
      verdict: 'linearizable',
    });
  });

  test('lets an indefinite write take effect late, but at most once', () => {
    const history = [
      indefiniteOperation(write(9), 1),
      completed(write(1), ok, 2, 3),
      completed(read, readOk(1), 4, 5),
      completed(read, readOk(9), 6, 7),
    ];
    expect(verdictOf(...history)).toEqual({ verdict: 'linearizable' });
    expect(verdictOf(...history, completed(write(1), ok, 8, 9), completed(read, readOk(9), 10, 11))).toMatchObject({
      verdict: 'violated',
      possible: [readOk(1)],
    });
  });

  /** This is why a write can't be linearized for good at a point where it happens to change nothing. */
  test('can linearize a write of the current value at a later point', () => {
    expect(
      verdictOf(
        completed(write(1), ok, 1, 2),
        completed(write(1), ok, 3, 10),
        completed(write(2), ok, 4, 5),
        completed(read, readOk(1), 6, 7),
      ),
    ).toEqual({ verdict: 'linearizable' });
  });

  test('lets a read observe a concurrent write that was overwritten with the previous value', () => {
    const covered = completed(write(5), ok, 3, 20);
    const history = [
      completed(write(5), ok, 1, 2),
      covered,
      completed(cas(5, 6), { type: 'cas_ok' }, 4, 5),
      completed(read, readOk(5), 6, 12),
      completed(write(6), ok, 7, 10),
      completed(read, readOk(6), 21, 22),
    ];
    expect(verdictOf(...history)).toEqual({ verdict: 'linearizable' });
    expect(verdictOf(...history.filter((one) => one !== covered))).toMatchObject({
      verdict: 'violated',
      possible: [readOk(6)],
    });
  });

  test('checks errors 20 and 22 as results', () => {
    const missing: Plain = { type: 'error', code: 20 };
    const differs: Plain = { type: 'error', code: 22 };
    expect(
      verdictOf(completed(read, missing, 1, 2), completed(write(1), ok, 3, 4), completed(cas(2, 3), differs, 5, 6))
        .verdict,
    ).toBe('linearizable');
    expect(verdictOf(completed(write(1), ok, 1, 2), completed(read, missing, 3, 4))).toMatchObject({
      verdict: 'violated',
      possible: [readOk(1)],
    });
    expect(verdictOf(completed(write(1), ok, 1, 2), completed(cas(1, 3), differs, 3, 4))).toMatchObject({
      verdict: 'violated',
      possible: [{ type: 'cas_ok' }],
    });
    expect(verdictOf(completed(write(1), ok, 1, 2), completed(cas(2, 3), missing, 3, 4))).toMatchObject({
      verdict: 'violated',
      possible: [differs],
    });
  });

  test('accepts either cas error, and a null read, for a missing key', () => {
    expect(
      verdictOf(
        completed(cas(1, 2), { type: 'error', code: 22 }, 1, 2),
        completed(cas(1, 2), { type: 'error', code: 20 }, 3, 4),
      ).verdict,
    ).toBe('linearizable');
    expect(
      verdictOf(
        completed(read, readOk(null), 1, 2),
        completed(read, { type: 'error', code: 20, text: 'no such key' }, 3, 4),
      ).verdict,
    ).toBe('linearizable');
  });

  test('reports the earliest violation across keys', () => {
    const wrong = (key: string, at: number): Operation => completed({ type: 'read', key }, readOk(7), at, at + 1);
    expect(verdictOf(wrong('x', 5), wrong('y', 2))).toMatchObject({ key: 'y' });
  });

  test('handles fifty clients on one key with half the operations indefinite', () => {
    const options: HistoryOptions = {
      specification: registerSpecification,
      clients: 50,
      operations: 400,
      call: randomRegisterCalls({ keys: 1, values: 4, casPerTen: 2 }),
      indefinitePerTen: 5,
    };
    const history = generateHistory(3, options);
    expect(checkLinearizable(history, registerSpecification).verdict).toBe('linearizable');
    const wrong = { ...completed(read, readOk(99), 1e6, 1e6 + 1), id: 1e6 };
    expect(checkLinearizable([...history, wrong], registerSpecification, { configurationsMax: 200 }).verdict).not.toBe(
      'linearizable',
    );
  });

  test('returns undecided when the configuration limit is too low', () => {
    const options: HistoryOptions = {
      specification: registerSpecification,
      clients: 20,
      operations: 100,
      call: randomRegisterCalls({ keys: 1, values: 3, casPerTen: 4 }),
      indefinitePerTen: 3,
      corrupt: corruptRegisterResults({ values: 3, perHundred: 10 }),
    };
    const verdicts = new Set(
      Array.from(
        { length: 20 },
        (_, seed) =>
          checkLinearizable(generateHistory(seed, options), registerSpecification, { configurationsMax: 2 }).verdict,
      ),
    );
    expect(verdicts).toContain('undecided');
  });
});
