import { describe, expect, test } from 'vitest';
import * as reference from '../../../../solutions/task-13-paxos-safety/paxos-safety.ts';
import { bindTo, type HiddenTestResult } from '../../../testing/harness/fake-binding.ts';
import { paxosParts } from '../../../testing/harness/reference-parts.ts';
import type { PaxosEvent, SafetyPart } from '../safety.ts';
import { drawnProtocol, type VariantTemplate } from './random-variant.ts';
import { searchRow, verdictRow, type Searched } from './rows.ts';
import { paxosRules } from '../rules.ts';
import type { Row } from '../../../harness/suite/row.ts';

async function runWithPart(part: Partial<SafetyPart>, row: Row): Promise<HiddenTestResult> {
  const { table, runTest } = bindTo(() => ({ ...reference, ...part }), import.meta.filename, {
    task: 'task-13-paxos-safety',
    part: 'safety',
    exports: ['checkTrace', 'explore', 'explain'],
    references: {
      'task-11-paxos-prepare': () => Promise.resolve({ ...paxosParts.prepare }),
      'task-12-paxos-accept': () => Promise.resolve({ ...paxosParts.accept }),
    },
  });
  return runTest(() => table({ rule: paxosRules.search, rows: [row] }));
}

const events: readonly PaxosEvent[] = [
  { type: 'promise', from: 'S1', n: 1, acceptedN: null, acceptedV: null },
  { type: 'promise', from: 'S2', n: 1, acceptedN: null, acceptedV: null },
  { type: 'promise', from: 'S2', n: 2, acceptedN: null, acceptedV: null },
  { type: 'accept', n: 1, v: 'a' },
  { type: 'accepted', from: 'S2', n: 1, v: 'a' },
];
const acceptors = ['S1', 'S2', 'S3'];
const gradeVerdict = (result: unknown, history = events): Promise<HiddenTestResult> =>
  runWithPart(
    { checkTrace: () => result as never },
    verdictRow({
      name: 'a history',
      trace: { acceptors, events: history },
      breaks: history === events ? 'PROMISE-MONO' : null,
      because: 'because',
    }),
  );

describe('verdictRow', () => {
  test('accepts a correct verdict only with a witness that proves it', async () => {
    expect((await gradeVerdict({ ok: false, violated: 'PROMISE-MONO', step: 4, witness: [2] })).verdict).toBe('pass');
    expect(
      (await gradeVerdict({ ok: false, violated: 'PROMISE-MONO', step: 4, witness: [2, 0, 1] })).failure?.got,
    ).toMatch(/witness \[2, 0, 1\] doesn't prove that violation$/);
    expect((await gradeVerdict({ ok: true }, events.slice(0, 4))).verdict).toBe('pass');
  });

  test.each([
    [{ ok: true }, /reported no violation, but PROMISE-MONO is broken by event 4, S2 accepts \(1, "a"\)/],
    [
      { ok: false, violated: 'AGREE', step: 4, witness: [] },
      /it says that AGREE is broken by event 4, .*; expected PROMISE-MONO at event 4/,
    ],
    [
      { ok: false, violated: 'PROMISE-MONO', step: 3, witness: [2] },
      /by event 3, .*; expected PROMISE-MONO at event 4/,
    ],
    [{ ok: false, violated: 'PROMISE-MONO', step: 4, witness: [] }, /witness \[\] doesn't prove that violation/],
    [{ ok: false, violated: 'PROMISE-MONO', step: 4, witness: [99] }, /doesn't prove that violation/],
    [{ violated: 'EVERYTHING', step: 4, witness: [] }, /which is not a valid verdict/],
    [undefined, /which is not a valid verdict/],
  ])('rejects the wrong verdict %o', async (result, got) => {
    expect((await gradeVerdict(result)).failure?.got).toMatch(got);
  });

  test('rejects a violation reported for a safe history', async () => {
    expect(
      (await gradeVerdict({ ok: false, violated: 'P2C', step: 3, witness: [0] }, events.slice(0, 4))).failure?.got,
    ).toMatch(/but this history breaks no rule/);
  });

  test("throws if the row's expectation contradicts its history", () => {
    expect(() => verdictRow({ name: 'a history', trace: { acceptors, events }, breaks: null, because: '' })).toThrow(
      /should break nothing; it breaks/,
    );
  });
});

const makeSearchRow = (truth: Searched['truth'], habits: VariantTemplate['habits'] = [], stepsMax = 5000): Row =>
  searchRow({
    name: 'a protocol',
    protocol: drawnProtocol(
      {
        habits,
        at: 2,
        asks: [
          [1, 2],
          [2, 3],
        ],
      },
      1,
      'a test',
    ),
    scope: { ballots: 2, stepsMax },
    truth,
    because: 'because',
  });

describe('searchRow', () => {
  test('accepts correct results', async () => {
    expect((await runWithPart({}, makeSearchRow('safe'))).verdict).toBe('pass');
    expect((await runWithPart({}, makeSearchRow('broken', ['takes-back']))).verdict).toBe('pass');
    expect((await runWithPart({}, makeSearchRow('idle', ['accepts-above']))).verdict).toBe('pass');
  });

  test('rejects a hard-coded result', async () => {
    const safe = { states: 100, statesWithChoice: 20, counterexample: null };
    expect((await runWithPart({ explore: () => safe }, makeSearchRow('broken', ['takes-back']))).failure?.got).toMatch(
      /has a bug, and your search missed it. The search reported 100 states, 20 of them with a chosen value/,
    );
    expect((await runWithPart({ explore: () => safe }, makeSearchRow('idle', ['accepts-above']))).failure?.got).toMatch(
      /this protocol can never choose a value/,
    );
    expect(
      (await runWithPart({ explore: () => ({ ...safe, statesWithChoice: 0 }) }, makeSearchRow('safe'))).failure?.got,
    ).toMatch(/expected at least one state with a chosen value/);
  });

  test('rejects an invalid counterexample', async () => {
    const claim = (violated: string, ...steps: readonly number[]): Partial<SafetyPart> => ({
      explore: (model) => {
        let { start: state } = model;
        const path = steps.map((index) => {
          const event = model.events(state)[index] ?? { n: 1, do: 'nothing' };
          if (event['do'] !== 'nothing') ({ state } = model.step(state, event));
          return event;
        });
        return { states: 9, statesWithChoice: 3, counterexample: { violated: violated as 'AGREE', events: path } };
      },
    });
    expect((await runWithPart(claim('AGREE', 0, 0), makeSearchRow('broken', ['takes-back']))).failure?.got).toMatch(
      /doesn't break AGREE: replaying it produces S\d promises 1/,
    );
    expect((await runWithPart(claim('AGREE', 99), makeSearchRow('broken', ['takes-back']))).failure?.got).toMatch(
      /can't be replayed: event 0/,
    );
    expect((await runWithPart(claim('AGREE', 5), makeSearchRow('broken', ['takes-back']))).failure?.got).toMatch(
      /exceeds the ballot limit: event 0/,
    );
    expect((await runWithPart(claim('P2C', 0), makeSearchRow('safe'))).failure?.got).toMatch(
      /reported a violation of P2C in a safe protocol/,
    );
    expect((await runWithPart(claim('nonsense', 0), makeSearchRow('safe'))).failure?.got).toMatch(
      /not a valid search result/,
    );
  });

  test('stops an endless search, even if it catches the step limit error', async () => {
    const endless: SafetyPart['explore'] = (model) => {
      for (;;) for (const event of model.events(model.start)) model.step(model.start, event);
    };
    const swallowsError: SafetyPart['explore'] = (model, scope) => {
      try {
        return endless(model, scope);
      } catch {
        return { states: 1, statesWithChoice: 1, counterexample: null };
      }
    };
    for (const explore of [endless, swallowsError]) {
      expect(await runWithPart({ explore }, makeSearchRow('safe', [], 700))).toMatchObject({
        verdict: 'fail',
        failure: { summary: expect.stringMatching(/^The search was stopped after 700 calls to step/) as string },
      });
    }
  });

  test('fails a search that passes a fabricated state to the model', async () => {
    const fabricatesState: SafetyPart['explore'] = (model) => {
      model.events({ ...model.start, more: 1 });
      return { states: 1, statesWithChoice: 1, counterexample: null };
    };
    expect((await runWithPart({ explore: fabricatesState }, makeSearchRow('safe'))).failure?.summary).toMatch(
      /that state did not come from this model/,
    );
  });
});
