import { describe, expect, test } from 'vitest';
import { generateHistory, randomRegisterCalls, corruptRegisterResults } from '../../../testing/harness/histories.ts';
import { ClientTrace } from '../../../testing/harness/history-trace.ts';
import { isLinearizableByBruteForce } from '../../../testing/harness/wing-gong.ts';
import type { Plain } from '../../node/plain.ts';
import { checkLinearizable, historyUntil, buildTimeline } from './check.ts';
import { explainHistory, weakenHistory } from './explain.ts';
import { failedIn, operationsIn } from './history.ts';
import { resultText } from './format.ts';
import { registerSpecification, type Operation } from './specification.ts';

const write = (value: Plain): Plain => ({ type: 'write', key: 'x', value });
const read: Plain = { type: 'read', key: 'x' };
const ok: Plain = { type: 'write_ok' };
const readOk = (value: Plain): Plain => ({ type: 'read_ok', value });

/**
 * Generates a small history and returns it with the operations that its explanation shows. Undefined if it has no
 * violation.
 */
async function explainRandomHistory(seed: number): Promise<
  | {
      readonly history: readonly Operation[];
      readonly wrong: Operation;
      readonly kept: readonly Operation[];
      readonly expected: string;
    }
  | undefined
> {
  const history = generateHistory(seed, {
    specification: registerSpecification,
    clients: 3,
    operations: 8,
    call: randomRegisterCalls({ keys: 1, values: 3, casPerTen: 3 }),
    indefinitePerTen: 1,
    corrupt: corruptRegisterResults({ values: 3, perHundred: 30 }),
  });
  const verdict = checkLinearizable(history, registerSpecification);
  const explanation = await explainHistory(history);
  if (verdict.verdict !== 'violated' || !explanation) return undefined;
  const kept = history.filter(({ client, invokedAt }) =>
    explanation.shown.some((one) => one.client === client && one.invokedAt === invokedAt),
  );
  return {
    history: historyUntil(buildTimeline(history), verdict.operation),
    wrong: verdict.operation,
    kept,
    expected: explanation.expected,
  };
}

describe('explainHistory', () => {
  test('shows a minimal set of operations that conflict regardless of the others', async () => {
    let checked = 0;
    for (let seed = 1; seed <= 600; seed++) {
      const found = await explainRandomHistory(seed);
      if (!found) continue;
      checked++;
      const { history, wrong, kept } = found;
      expect(kept, `seed ${seed}`).toContain(wrong);
      expect(
        isLinearizableByBruteForce(weakenHistory(history, new Set(kept)), registerSpecification),
        `seed ${seed}`,
      ).toBe(false);
      for (const omitted of kept) {
        if (omitted === wrong) continue;
        const fewer = new Set(kept.filter((one) => one !== omitted));
        expect(
          isLinearizableByBruteForce(weakenHistory(history, fewer), registerSpecification),
          `seed ${seed}, without ${omitted.id}`,
        ).toBe(true);
      }
    }
    expect(checked).toBeGreaterThan(200);
  });

  /** Exactly the listed results must make the history linearizable. */
  test('lists the results that would have been correct', async () => {
    for (let seed = 1; seed <= 300; seed++) {
      const found = await explainRandomHistory(seed);
      if (!found) continue;
      const { history, wrong, expected } = found;
      const results: Plain[] = [
        ok,
        { type: 'cas_ok' },
        { type: 'error', code: 20 },
        { type: 'error', code: 22 },
        readOk(1),
        readOk(2),
        readOk(3),
      ];
      const correct = new Set(
        results
          .filter((result) =>
            isLinearizableByBruteForce(
              history.map((one) => (one === wrong ? { ...one, result } : one)),
              registerSpecification,
            ),
          )
          .map(resultText),
      );
      const listed = new Set(expected.split(/, | or /));
      // A cas on a missing key may return either error, so listing error 22 is optional.
      if ((wrong.call as { readonly type: string }).type === 'cas' && correct.has('error 20 (no value)'))
        for (const set of [correct, listed]) set.delete('error 22 (another value)');
      expect(listed, `seed ${seed}`).toEqual(correct);
    }
  });

  test('abridges padded values, and tells them apart', async () => {
    const [old, latest] = ['1', '2'].map((start) => start.padEnd(1000, '.'));
    const trace = new ClientTrace()
      .operation('C1', write(old), ok, 100)
      .operation('C1', write(latest), ok, 110)
      .operation('C2', read, readOk(old), 130);
    const explanation = await explainHistory(operationsIn(trace.events));
    expect(explanation).toMatchObject({
      got: '"1.......…" (1000 characters)',
      expected: '"2.......…" (1000 characters)',
    });
    expect(JSON.stringify(explanation)).not.toContain('.'.repeat(8));
  });

  test('includes times, clients and the write that determined the expected value', async () => {
    const trace = new ClientTrace()
      .operation('C1', write(1), ok, 100)
      .operation('C3', write(7), ok, 110)
      .operation('C1', write(2), ok, 119)
      .operation('C2', read, readOk(1), 130);
    expect(await explainHistory(operationsIn(trace.events))).toEqual({
      key: 'x',
      sentence:
        "C2's read of x is not linearizable: it returned 1, but every valid order of the operations gives 2 (write x 2 by C1, done at 120 ms).",
      got: '1',
      expected: '2',
      shown: [
        {
          client: 'C1',
          call: 'write x 1',
          result: 'ok',
          isTelling: false,
          invokedAt: 0,
          returnedAt: 1,
          invokedMs: 100,
          returnedMs: 101,
          isWrong: false,
        },
        {
          client: 'C1',
          call: 'write x 2',
          result: 'ok',
          isTelling: false,
          invokedAt: 4,
          returnedAt: 5,
          invokedMs: 119,
          returnedMs: 120,
          isWrong: false,
        },
        {
          client: 'C2',
          call: 'read x',
          result: '1',
          isTelling: true,
          invokedAt: 6,
          returnedAt: 7,
          invokedMs: 130,
          returnedMs: 131,
          isWrong: true,
        },
      ],
      others: 1,
      claim: 'No order of these 3 operations explains their results, with or without the other operation on this key.',
    });
  });

  test('names a client that reported a failure for a write that another client observed', async () => {
    const trace = new ClientTrace()
      .operation('C3', write(2), ok, 1)
      .invoke('C1', write(1), 5)
      .answer('C1', { type: 'fail', code: 11 }, 7)
      .operation('C2', read, readOk(1), 9);
    const explanation = await explainHistory(operationsIn(trace.events), failedIn(trace.events));
    expect(explanation?.claim).toMatch(/ C1 had reported that its write of 1 to x failed\.$/);
  });

  test('returns undefined for a linearizable history', async () => {
    expect(await explainHistory(operationsIn(new ClientTrace().operation('C1', write(1), ok).events))).toBeUndefined();
  });
});

test('a history extracted from a trace omits definite failures and leaves unknown outcomes open', () => {
  const trace = new ClientTrace()
    .invoke('C1', write(1), 5)
    .invoke('C2', read, 6)
    .answer('C1', { type: 'fail', code: 11 }, 7)
    .invoke('C1', write(2), 8)
    .answer('C2', { type: 'info' }, 9)
    .invoke('S1', write(3), 9);
  expect(operationsIn(trace.events)).toEqual([
    { id: 1, client: 'C2', call: read, invokedAt: 1, invokedMs: 6 },
    { id: 2, client: 'C1', call: write(2), invokedAt: 3, invokedMs: 8 },
  ]);
});
