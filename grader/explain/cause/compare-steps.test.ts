import { expect, test } from 'vitest';
import type { EmittedEffect } from '../../harness/trace/events.ts';
import { freshRaftState } from '../../protocols/raft/state.ts';
import type { StepRecord } from './step-record.ts';
import { firstDifference, matchesReference } from './compare-steps.ts';
import '../../protocols/index.ts';

const before = { ...freshRaftState(), nextIndex: { S2: 3, S3: 3 } };
const step = (
  after: object = {},
  effects: readonly EmittedEffect[] = [],
  overrides: Partial<StepRecord> = {},
): StepRecord => ({
  node: 'S1',
  event: 'S2 answers',
  before,
  after: { ...before, ...after },
  departures: effects,
  ...overrides,
});
const vote = (to: string): EmittedEffect =>
  ({
    kind: 'send',
    to,
    message: { type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 },
    id: 1,
  }) as EmittedEffect;
const diff = (one: StepRecord, other: StepRecord): readonly unknown[] => {
  const difference = firstDifference([one], [other]);
  return [difference?.did, difference?.should];
};

test('compares contract fields, relative to their old values, and ignores private fields', () => {
  expect(diff(step({ currentTerm: 4 }), step())).toEqual(['currentTerm becomes 4', 'currentTerm stays 0']);
  expect(diff(step({ nextIndex: { S2: 2, S3: 3 } }), step())).toEqual([
    'nextIndex[S2] becomes 2',
    'nextIndex[S2] stays 3',
  ]);
  expect(firstDifference([step({ own: { mark: 1 } })], [step()])).toBeUndefined();
});

test('lists the differing fields, those of the result first', () => {
  const written = step({ currentTerm: 4, nextIndex: { S2: 2, S3: 3 } }, [], { result: { term: 4, success: true } });
  expect(
    firstDifference(
      [written],
      [step({}, [{ kind: 'persist' } as EmittedEffect], { result: { term: 4, success: false } })],
    )?.fields,
  ).toEqual(['success', 'currentTerm', 'nextIndex', 'disk']);
});

test('describes a message to several recipients once', () => {
  expect(diff(step({}, [vote('S2'), vote('S3')]), step())).toEqual([
    'sends RequestVote(term 2, last entry 0 of term 0)',
    'sends no RequestVote',
  ]);
});

test('describes several missing writes once', () => {
  const write = { kind: 'persist' } as const;
  expect(diff(step(), step({}, [write, write, vote('S2')]))[0]).toBe('writes nothing to disk, sends no RequestVote');
});

test('does not deny a message that was sent beside a missing one of the same type', () => {
  const another = { ...vote('S2'), message: { type: 'RequestVote', term: 3 } };
  expect(diff(step({}, [vote('S2')]), step({}, [vote('S2'), another]))[0]).toBe('sends no other RequestVote to S2');
});

test('reports a different order of effects', () => {
  const [persist, answer] = [
    { kind: 'persist' },
    { kind: 'answer', request: null, reply: { ok: true } },
  ] as unknown as readonly [EmittedEffect, EmittedEffect];
  expect(diff(step({}, [answer, persist]), step({}, [persist, answer]))).toEqual([
    'first replies to the client with “ok”, then writes to disk',
    'first writes to disk, then replies to the client with “ok”',
  ]);
});

test('ignores an extra write and the effects it delays, but reports a missing write', () => {
  const [persist, voteRequest] = [{ kind: 'persist' } as EmittedEffect, vote('S2')];
  expect(firstDifference([step({}, [persist])], [step({}, [voteRequest])])).toBeUndefined();
  expect(diff(step({ currentTerm: 4 }, [persist]), step())).toEqual(['currentTerm becomes 4', 'currentTerm stays 0']);
  expect(diff(step(), step({}, [persist]))).toEqual(['writes nothing to disk', 'writes to disk']);
});

test('compares a message sent after a write with one that the other run sends immediately', () => {
  const written = (...effects: readonly EmittedEffect[]): StepRecord =>
    step({}, effects, { event: 'S1 writes to its disk', of: 'write' });
  const [persist, voteRequest] = [{ kind: 'persist' } as EmittedEffect, vote('S2')];
  expect(
    firstDifference([step({}, [persist]), written(voteRequest)], [step({}, [voteRequest, persist]), written()]),
  ).toBeUndefined();
  const late = {
    kind: 'send',
    to: 'S2',
    message: { type: 'RequestVote', term: 3, lastLogIndex: 0, lastLogTerm: 0 },
    id: 1,
  } as EmittedEffect;
  expect(
    firstDifference([step({}, [persist]), written(late)], [step({}, [voteRequest, persist]), written()])?.did,
  ).toBe('sends RequestVote(term 3, last entry 0 of term 0) to S2');
  // The reverse may be a bug: a message must not promise something that is not yet on disk.
  expect(
    firstDifference([step({}, [voteRequest, persist]), written()], [step({}, [persist]), written(voteRequest)])?.did,
  ).toBe('sends RequestVote(term 2, last entry 0 of term 0)');
});

test('reports the differing path within a long result', () => {
  const returning = (to: string, overrides: object = {}): StepRecord =>
    step({}, [], { result: { says: [{ to, message: { text: 'x'.repeat(200) } }], ...overrides } });
  expect(diff(returning('S1'), returning('S2'))).toEqual(['returns says[0].to S1', 'returns says[0].to S2']);
  expect(diff(step({}, [], { result: 3 }), step({}, [], { result: 4 }))).toEqual(['returns 3', 'returns 4']);
  const ending = (index: number, term: number): StepRecord =>
    step({}, [], { result: { entries: 'x'.repeat(200), index, term } });
  expect(diff(ending(1, 2), ending(3, 4))).toEqual(['returns index 1', 'returns index 3']);
});

test('omits differences that format identically when there are others', () => {
  const long = (last: number) => ({ extra: `${'x'.repeat(200)}${last}` });
  expect(diff(step({ currentTerm: 4, ...long(1) }), step(long(2)))).toEqual([
    'currentTerm becomes 4',
    'currentTerm stays 0',
  ]);
});

test('reports the differing path within a long state field', () => {
  const long = (last: number) => step({ extra: { at: ['x'.repeat(200), last] } });
  expect(diff(long(1), long(2))).toEqual(['extra[at][1] is 1', 'extra[at][1] is 2']);
  const list = (last: number) => step({ extra: ['x'.repeat(200), last] });
  expect(diff(list(1), list(2))).toEqual(['extra[1] is 1', 'extra[1] is 2']);
});

test('reports the first difference, and none once the events diverge', () => {
  const [same, changed] = [step(), step({ currentTerm: 1 })];
  expect(firstDifference([same, changed], [same, same])?.event).toBe('S2 answers');
  expect(firstDifference([{ ...same, event: 'S3 answers' }, changed], [same, same])).toBeUndefined();
});

test('recognizes a step that matches the reference despite extra writes', () => {
  const [wins, loses] = [step({ role: 'leader' }), step()];
  const written = step({}, [], { event: 'S1 writes to its disk', of: 'write' });
  expect(matchesReference([step(), wins], [step(), loses], [step(), written, wins])).toBe(true);
  expect(matchesReference([step(), wins], [step(), loses], [step(), written, loses])).toBe(false);
  expect(matchesReference([step(), wins], [step(), loses], [step({}, [], { event: 'S3 answers' }), wins])).toBe(false);
});

test('does not compare ballots in different representations', () => {
  const promising = (promised: unknown): StepRecord => ({
    node: 'S1',
    event: 'C1 asks',
    before: { promised: null },
    after: { promised },
    departures: [],
  });
  expect(diff(promising(102), promising({ round: 1, id: 'C2' }))).toEqual([undefined, undefined]);
  expect(diff(promising(102), promising(101))).toEqual(['promised becomes 102', 'promised becomes 101']);
});

test('ignoreAllowedDifferences ignores the order of effects', () => {
  const [persist, answer] = [
    { kind: 'persist' },
    { kind: 'answer', request: null, reply: { ok: true } },
  ] as unknown as readonly [EmittedEffect, EmittedEffect];
  expect(
    firstDifference([step({}, [answer, persist])], [step({}, [persist, answer])], { ignoreAllowedDifferences: true }),
  ).toBeUndefined();
  expect(
    firstDifference([step({}, [answer])], [step({}, [persist, answer])], { ignoreAllowedDifferences: true })?.did,
  ).toBe('writes nothing to disk');
});

test('ignoreAllowedDifferences allows sending a message later, but not earlier or never', () => {
  const [quiet, asking, wrong] = [step(), step({}, [vote('S2')]), step({ currentTerm: 4 })];
  const ignoreAllowedDifferences = true;
  expect(firstDifference([quiet, asking, wrong], [asking, quiet, quiet], { ignoreAllowedDifferences })?.did).toBe(
    'currentTerm becomes 4',
  );
  expect(firstDifference([asking, quiet], [quiet, asking], { ignoreAllowedDifferences })?.should).toBe(
    'sends no RequestVote',
  );
  expect(firstDifference([quiet, quiet], [asking, quiet], { ignoreAllowedDifferences })?.did).toBe(
    'sends no RequestVote',
  );
  expect(firstDifference([quiet, asking], [asking, asking], { ignoreAllowedDifferences })?.did).toBe(
    'sends no RequestVote',
  );
  expect(firstDifference([quiet, asking], [asking, quiet])?.did).toBe('sends no RequestVote');
});

test('ignoreOmissions ignores missing effects other than writes', () => {
  const [persist, voteRequest] = [{ kind: 'persist' } as EmittedEffect, vote('S2')];
  const ignoreOmissions = true;
  expect(
    firstDifference([step(), step({ currentTerm: 1 })], [step({}, [voteRequest]), step()], { ignoreOmissions })?.did,
  ).toBe('currentTerm becomes 1');
  expect(firstDifference([step()], [step({}, [persist])], { ignoreOmissions })?.did).toBe('writes nothing to disk');
  const other = {
    kind: 'send',
    to: 'S2',
    message: { type: 'RequestVote', term: 3, lastLogIndex: 0, lastLogTerm: 0 },
    id: 1,
  } as EmittedEffect;
  expect(firstDifference([step({}, [other])], [step({}, [voteRequest])], { ignoreOmissions })?.should).toBe(
    'sends RequestVote(term 2, last entry 0 of term 0) to S2',
  );
});

test('compares only the reply to a read, since reads need not go through the log', () => {
  const [persist, answer] = [
    { kind: 'persist' },
    { kind: 'answer', request: null, reply: { ok: true } },
  ] as unknown as readonly [EmittedEffect, EmittedEffect];
  const reading = (after: object, ...effects: readonly EmittedEffect[]): StepRecord =>
    step(after, effects, { message: { type: 'read', key: 'x' } });
  const logged = reading({ log: [{ term: 0 }] }, persist);
  expect(firstDifference([reading({})], [logged])).toMatchObject({ event: 'S2 answers', fields: [] });
  expect(diff(reading({}), logged)).toEqual([undefined, undefined]);
  expect(diff(reading({}, answer), logged)).toEqual([
    'replies to the client with “ok”',
    'does not reply to the client yet',
  ]);
});

test('gives no expected behaviour for a step that sends or handles a pre-vote', () => {
  const message = { type: 'RequestVote', term: 2, preVote: true };
  expect(firstDifference([step({}, [], { message })], [step({ currentTerm: 2 }, [], { message })])).toEqual({
    node: 'S1',
    event: 'S2 answers',
    fields: [],
    otherDoesLess: true,
  });
  expect(diff(step({}, [{ ...vote('S2'), message } as EmittedEffect]), step({ currentTerm: 2 }, [vote('S2')]))).toEqual(
    [undefined, undefined],
  );
});

test('does not compare forwarding a write with rejecting it, since both are correct', () => {
  const message = { type: 'write', key: 'x', value: 1 };
  const [forwards, refuses] = [
    { kind: 'send', to: 'S2', message, id: 1 },
    { kind: 'answer', request: null, reply: { ok: false } },
  ] as unknown as readonly [EmittedEffect, EmittedEffect];
  const asked = (effect: EmittedEffect): StepRecord => step({}, [effect], { message });
  expect(firstDifference([asked(forwards)], [asked(refuses)])).toEqual({
    node: 'S1',
    event: 'S2 answers',
    fields: [],
    otherDoesLess: false,
  });
  expect(diff(asked(vote('S2')), asked(refuses))).not.toContain(undefined);
});

test.each([
  ['a value', { nextIndex: { S2: NaN, S3: 3 } }, true],
  ['a key', { nextIndex: { S2: 3, S3: 3, NaN: 1 } }, true],
  ['neither', { nextIndex: { S2: 4, S3: 3 } }, false],
])('tells whether the other run has computed NaN, in %s', (_, after, hasNaN) => {
  expect(firstDifference([step()], [step(after)])?.otherHasNaN).toBe(hasNaN);
});
