import { expect, test } from 'vitest';
import { recordCalls, type Call } from '../../testing/explain/record-calls.ts';

/** Makes the calls, and describes what the last one read as `name value ← kind line@call`. */
async function readsOf(source: string, state: object, calls: readonly Call[]) {
  const { recording, statements } = await recordCalls(source, state, calls);
  return recording.executions
    .filter(({ turn }) => turn === calls.length - 1)
    .flatMap(({ reads }) => reads)
    .map(({ name, value, origin }) => {
      const line = statements[origin?.statement ?? -1]?.line;
      return `${name} ${value} ← ${origin?.kind}${line === undefined ? '' : ` ${line}@${(origin?.turn ?? 0) + 1}`}`;
    });
}

const source = `export function set(state, n) {
  state.own.n = n;
}
export function add(state, id) {
  state.slots.set(id, { vote: null });
}
export function vote(state, id) {
  const slot = state.slots.get(id);
  slot.vote = 'S2';
}
export function push(state, n) {
  state.list.push(n);
}
export function drop(state) {
  delete state.own.n;
}
export function readOwn(state) {
  return state.own.n > 0;
}
export function readVote(state, id) {
  const slot = state.slots.get(id);
  if (slot.vote === null) return;
}
export function readFirst(state) {
  return state.list[0] + 1;
}
export function takeOwn(state) {
  const { n } = state.own;
}`;
const state = { own: {}, slots: new Map(), list: [] };

test.for<[string, Call[], string]>([
  ['the last write', [['set', 1], ['set', 2], ['readOwn']], 'state.own.n 2 ← set 2@2'],
  ['the write since which it is unchanged', [['set', 1], ['set', 1], ['readOwn']], 'state.own.n 1 ← set 2@1'],
  ['its start if nothing wrote it', [['push', 1], ['readOwn']], 'state.own.n undefined ← start'],
  ['no write of another node', [['set', 1, 'S2'], ['readOwn']], 'state.own.n undefined ← start'],
  ['its removal', [['set', 1], ['drop'], ['readOwn']], 'state.own.n undefined ← removed 15@2'],
  [
    'the line that created its object',
    [
      ['add', 7],
      ['add', 8],
      ['readVote', 7],
    ],
    'slot.vote null ← created 5@1',
  ],
  [
    'a write through an alias',
    [
      ['add', 7],
      ['vote', 7],
      ['readVote', 7],
    ],
    'slot.vote "S2" ← set 9@2',
  ],
  ['no write of another item', [['push', 4], ['push', 5], ['readFirst']], 'state.list[0] 4 ← set 12@1'],
  ['the write of a field that a pattern takes', [['set', 3], ['takeOwn']], 'n 3 ← set 2@1'],
])('a value names %s', async ([, calls, read]) => {
  expect(await readsOf(source, state, calls)).toEqual([read]);
});

test('a value has no origin if the state is too large to compare', async () => {
  const list = Array.from({ length: 2000 }, () => 0);
  expect(await readsOf(source, { ...state, list }, [['readFirst']])).toEqual([]);
});
