import { expect, test } from 'vitest';
import type { Departure } from '../../trace/events.ts';
import { freshRaftState } from '../../../protocols/raft/state.ts';
import type { Deed } from './deed.ts';
import { firstDifference, isAsReference } from './deeds.ts';
import '../../../protocols/index.ts';

const before = { ...freshRaftState(), nextIndex: { S2: 3, S3: 3 } };
const deed = (after: object = {}, departures: readonly Departure[] = [], more: Partial<Deed> = {}): Deed => ({
  node: 'S1',
  event: 'S2 answers',
  before,
  after: { ...before, ...after },
  departures,
  ...more,
});
const vote = (to: string): Departure =>
  ({
    kind: 'send',
    to,
    message: { type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 },
    id: 1,
  }) as Departure;
const between = (one: Deed, other: Deed): readonly unknown[] => {
  const difference = firstDifference([one], [other]);
  return [difference?.did, difference?.should];
};

test('fields of the contract are compared, with what they were; what is the code’s own is not', () => {
  expect(between(deed({ currentTerm: 4 }), deed())).toEqual(['currentTerm becomes 4', 'currentTerm stays 0']);
  expect(between(deed({ nextIndex: { S2: 2, S3: 3 } }), deed())).toEqual([
    'nextIndex[S2] becomes 2',
    'nextIndex[S2] stays 3',
  ]);
  expect(firstDifference([deed({ own: { mark: 1 } })], [deed()])).toBeUndefined();
});

test('it is said which fields differ, the answer’s first', () => {
  const written = deed({ currentTerm: 4, nextIndex: { S2: 2, S3: 3 } }, [], { result: { term: 4, success: true } });
  expect(
    firstDifference([written], [deed({}, [{ kind: 'persist' } as Departure], { result: { term: 4, success: false } })])
      ?.fields,
  ).toEqual(['success', 'currentTerm', 'nextIndex', 'disk']);
});

test('the same message to several is told once', () => {
  expect(between(deed({}, [vote('S2'), vote('S3')]), deed())).toEqual([
    'sends S2, S3 RequestVote(term 2, last entry 0 of term 0)',
    'sends S2, S3 no such RequestVote',
  ]);
});

test('the same in another order is a difference', () => {
  const [persist, answer] = [
    { kind: 'persist' },
    { kind: 'answer', request: null, reply: { ok: true } },
  ] as unknown as readonly [Departure, Departure];
  expect(between(deed({}, [answer, persist]), deed({}, [persist, answer]))).toEqual([
    'first answers the client ok, then writes to disk',
    'first writes to disk, then answers the client ok',
  ]);
});

test('a write more is no difference, nor is what waits for it; a write less is one', () => {
  const [persist, asks] = [{ kind: 'persist' } as Departure, vote('S2')];
  expect(firstDifference([deed({}, [persist])], [deed({}, [asks])])).toBeUndefined();
  expect(between(deed({ currentTerm: 4 }, [persist]), deed())).toEqual([
    'currentTerm becomes 4',
    'currentTerm stays 0',
  ]);
  expect(between(deed(), deed({}, [persist]))).toEqual(['writes nothing to disk', 'writes to disk']);
});

test('what is sent when the disk is done is set beside what the other sends at once', () => {
  const written = (...departures: readonly Departure[]): Deed =>
    deed({}, departures, { event: 'S1 writes to its disk', of: 'write' });
  const [persist, asks] = [{ kind: 'persist' } as Departure, vote('S2')];
  expect(firstDifference([deed({}, [persist]), written(asks)], [deed({}, [asks, persist]), written()])).toBeUndefined();
  const late = {
    kind: 'send',
    to: 'S2',
    message: { type: 'RequestVote', term: 3, lastLogIndex: 0, lastLogTerm: 0 },
    id: 1,
  } as Departure;
  expect(firstDifference([deed({}, [persist]), written(late)], [deed({}, [asks, persist]), written()])?.did).toBe(
    'sends S2 RequestVote(term 3, last entry 0 of term 0)',
  );
  // The other way round it may be a mistake: what it promises has to be on disk.
  expect(firstDifference([deed({}, [asks, persist]), written()], [deed({}, [persist]), written(asks)])?.did).toBe(
    'sends S2 RequestVote(term 2, last entry 0 of term 0)',
  );
});

test('of a long result, the place is told that differs', () => {
  const returning = (to: string, more: object = {}): Deed =>
    deed({}, [], { result: { says: [{ to, message: { text: 'x'.repeat(200) } }], ...more } });
  expect(between(returning('S1'), returning('S2'))).toEqual(['returns says[0].to S1', 'returns says[0].to S2']);
  expect(between(deed({}, [], { result: 3 }), deed({}, [], { result: 4 }))).toEqual(['returns 3', 'returns 4']);
  const ending = (index: number, term: number): Deed =>
    deed({}, [], { result: { entries: 'x'.repeat(200), index, term } });
  expect(between(ending(1, 2), ending(3, 4))).toEqual(['returns index 1', 'returns index 3']);
});

test('what reads alike on both sides is left out where there is more to tell', () => {
  const long = (last: number) => ({ extra: `${'x'.repeat(200)}${last}` });
  expect(between(deed({ currentTerm: 4, ...long(1) }), deed(long(2)))).toEqual([
    'currentTerm becomes 4',
    'currentTerm stays 0',
  ]);
});

test('long values are told by the place in which they differ', () => {
  const long = (last: number) => deed({ extra: { at: ['x'.repeat(200), last] } });
  expect(between(long(1), long(2))).toEqual(['extra[at][1] is 1', 'extra[at][1] is 2']);
  const list = (last: number) => deed({ extra: ['x'.repeat(200), last] });
  expect(between(list(1), list(2))).toEqual(['extra[1] is 1', 'extra[1] is 2']);
});

test('the first difference counts, and none after other events', () => {
  const [same, changed] = [deed(), deed({ currentTerm: 1 })];
  expect(firstDifference([same, changed], [same, same])?.event).toBe('S2 answers');
  expect(firstDifference([{ ...same, event: 'S3 answers' }, changed], [same, same])).toBeUndefined();
});

test('what the reference does as well is no difference, though it may have written more', () => {
  const [wins, loses] = [deed({ role: 'leader' }), deed()];
  const written = deed({}, [], { event: 'S1 writes to its disk', of: 'write' });
  expect(isAsReference([deed(), wins], [deed(), loses], [deed(), written, wins])).toBe(true);
  expect(isAsReference([deed(), wins], [deed(), loses], [deed(), written, loses])).toBe(false);
  expect(isAsReference([deed(), wins], [deed(), loses], [deed({}, [], { event: 'S3 answers' }), wins])).toBe(false);
});

test('a ballot in the code’s own shape is not set beside one of the reference’s', () => {
  const promising = (promised: unknown): Deed => ({
    node: 'S1',
    event: 'C1 asks',
    before: { promised: null },
    after: { promised },
    departures: [],
  });
  expect(between(promising(102), promising({ round: 1, id: 'C2' }))).toEqual([undefined, undefined]);
  expect(between(promising(102), promising(101))).toEqual(['promised becomes 102', 'promised becomes 101']);
});

test('in substance, the same in another order is the same', () => {
  const [persist, answer] = [
    { kind: 'persist' },
    { kind: 'answer', request: null, reply: { ok: true } },
  ] as unknown as readonly [Departure, Departure];
  expect(
    firstDifference([deed({}, [answer, persist])], [deed({}, [persist, answer])], { inSubstance: true }),
  ).toBeUndefined();
  expect(firstDifference([deed({}, [answer])], [deed({}, [persist, answer])], { inSubstance: true })?.did).toBe(
    'writes nothing to disk',
  );
});

test('in substance, who sends the same a call later does no wrong; who sends it sooner or never does', () => {
  const [quiet, asking, wrong] = [deed(), deed({}, [vote('S2')]), deed({ currentTerm: 4 })];
  const inSubstance = true;
  expect(firstDifference([quiet, asking, wrong], [asking, quiet, quiet], { inSubstance })?.did).toBe(
    'currentTerm becomes 4',
  );
  expect(firstDifference([asking, quiet], [quiet, asking], { inSubstance })?.should).toBe(
    'sends S2 no such RequestVote',
  );
  expect(firstDifference([quiet, quiet], [asking, quiet], { inSubstance })?.did).toBe('sends S2 no such RequestVote');
  expect(firstDifference([quiet, asking], [asking, asking], { inSubstance })?.did).toBe('sends S2 no such RequestVote');
  expect(firstDifference([quiet, asking], [asking, quiet])?.did).toBe('sends S2 no such RequestVote');
});

test('what is left undone breaks no rule about what happened, but for a write', () => {
  const [persist, asks] = [{ kind: 'persist' } as Departure, vote('S2')];
  const exceptOmissions = true;
  expect(
    firstDifference([deed(), deed({ currentTerm: 1 })], [deed({}, [asks]), deed()], { exceptOmissions })?.did,
  ).toBe('currentTerm becomes 1');
  expect(firstDifference([deed()], [deed({}, [persist])], { exceptOmissions })?.did).toBe('writes nothing to disk');
  const other = {
    kind: 'send',
    to: 'S2',
    message: { type: 'RequestVote', term: 3, lastLogIndex: 0, lastLogTerm: 0 },
    id: 1,
  } as Departure;
  expect(firstDifference([deed({}, [other])], [deed({}, [asks])], { exceptOmissions })?.should).toBe(
    'sends S2 RequestVote(term 2, last entry 0 of term 0)',
  );
});

test('of a read, only the answer is told: through the log is one way of several', () => {
  const [persist, answer] = [
    { kind: 'persist' },
    { kind: 'answer', request: null, reply: { ok: true } },
  ] as unknown as readonly [Departure, Departure];
  const reading = (after: object, ...departures: readonly Departure[]): Deed =>
    deed(after, departures, { message: { type: 'read', key: 'x' } });
  const logged = reading({ log: [{ term: 0 }] }, persist);
  expect(firstDifference([reading({})], [logged])).toMatchObject({ event: 'S2 answers', fields: [] });
  expect(between(reading({}), logged)).toEqual([undefined, undefined]);
  expect(between(reading({}, answer), logged)).toEqual(['answers the client ok', 'does not answer the client yet']);
});

test('who asks for a pre-vote, or answers one, is not told to begin a term', () => {
  const message = { type: 'RequestVote', term: 2, preVote: true };
  expect(firstDifference([deed({}, [], { message })], [deed({ currentTerm: 2 }, [], { message })])).toEqual({
    node: 'S1',
    event: 'S2 answers',
    fields: [],
    isIdle: true,
  });
  expect(between(deed({}, [{ ...vote('S2'), message } as Departure]), deed({ currentTerm: 2 }, [vote('S2')]))).toEqual([
    undefined,
    undefined,
  ]);
});

test('a write that is handed on is not set beside a refusal: both are right', () => {
  const message = { type: 'write', key: 'x', value: 1 };
  const [handsOn, refuses] = [
    { kind: 'send', to: 'S2', message, id: 1 },
    { kind: 'answer', request: null, reply: { ok: false } },
  ] as unknown as readonly [Departure, Departure];
  const asked = (departure: Departure): Deed => deed({}, [departure], { message });
  expect(firstDifference([asked(handsOn)], [asked(refuses)])).toEqual({
    node: 'S1',
    event: 'S2 answers',
    fields: [],
    isIdle: false,
  });
  expect(between(asked(vote('S2')), asked(refuses))).not.toContain(undefined);
});
