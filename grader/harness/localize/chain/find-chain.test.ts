import { describe, expect, test } from 'vitest';
import { wrong, type WrongFact } from '../../trace/wrong-fact.ts';
import { recordCalls, type Call } from '../testing/record-calls.ts';
import { chooseLines, findDependences } from './find-chain.ts';
import type { Lead } from './start-links.ts';

/** Makes the calls in order, and explains `fact` after the last. */
async function chainOf(
  source: string,
  state: object,
  calls: readonly Call[],
  fact?: WrongFact,
  more: Partial<Lead>[] = [],
) {
  const { recording, statements } = await recordCalls(source, state, calls);
  const lead: Lead = { source: 'check', fact, node: 'S1', turn: calls.length - 1, isInTurn: false };
  const leads = [lead, ...more.map((other) => ({ ...lead, isInTurn: true, ...other }))];
  const originOf = (turn: number) => (calls[turn - 1]?.[2] === 'S2' ? turn - 1 : undefined);
  const dependences = findDependences(recording, statements, leads, originOf);
  return (dependences ? chooseLines(dependences) : []).map(
    ({ step, line, note }) => `${step.turn + 1}:${line} ${note}`,
  );
}

describe('a wrong field', () => {
  test('starts at the iteration that wrote its key, and shows nothing that ran later', async () => {
    const source = `export function f(state, peers) {
      for (const peer of peers)
        state.next[peer] = peer.length;
      state.other = 1;
    }`;
    expect(await chainOf(source, { next: {} }, [['f', ['a', 'bb', 'ccc']]], wrong.state('next', 'bb'))).toEqual([
      '1:2 peer = "bb"',
      '1:3 next.bb becomes 2',
    ]);
  });

  test('follows an alias to the write of an earlier call, and not to those of other keys', async () => {
    const source = `export function put(state, { key, n }) {
      const slot = state.slots[key];
      slot.n = n;
    }
    export function read(state, key) {
      const slot = state.slots[key];
      state.out = slot.n;
    }`;
    const calls: Call[] = [
      ['put', { key: 'x', n: 5 }],
      ['put', { key: 'y', n: 6 }],
      ['read', 'x'],
    ];
    const chain = await chainOf(source, { slots: { x: { n: 0 }, y: { n: 0 } }, out: 0 }, calls, wrong.state('out'));
    expect([chain[0], chain.at(-1)]).toEqual(['1:3 slots.x.n 0 → 5', '3:7 out 0 → 5']);
    expect(chain.filter((line) => line.startsWith('2:'))).toEqual([]);
  });

  test('ends at the guard that kept it from changing', async () => {
    const source = `export function f(state, round) {
      if (state.locked > 0) {
        state.round = round;
      }
      state.seen = true;
    }`;
    expect(await chainOf(source, { locked: 0, round: 0 }, [['f', 3]], wrong.state('round'))).toEqual([
      '1:2 0 > 0 is false, so line 3 is skipped',
    ]);
  });

  test('shows the wait during which a checked value changed', async () => {
    const source = `export async function accept(state, n, ctx) {
      if (n < state.promised) return;
      await ctx.persist();
      state.accepted = n;
    }
    export function prepare(state, n) {
      state.promised = n;
    }`;
    const calls: Call[] = [
      ['accept', 1],
      ['prepare', 3],
    ];
    expect(await chainOf(source, { promised: 0, accepted: 0 }, calls, wrong.state('accepted'))).toEqual([
      '1:2 1 < 0 is false',
      '1:3 while it waits, promised 0 → 3',
      '2:4 accepted 0 → 1',
    ]);
  });

  test('shows the write of a waiting call, if a second call has used the old value', async () => {
    const source = `export async function take(state, name, ctx) {
      state.tickets[name] = state.next;
      await ctx.persist();
      state.next += 1;
    }
    export function peek(state, name) {
      state.tickets[name] = state.next;
    }`;
    const chainWith = (second: string) =>
      chainOf(
        source,
        { next: 1, tickets: {} },
        [
          ['take', 'a'],
          [second, 'b'],
        ],
        wrong.state('tickets', 'b'),
      );
    expect(await chainWith('take')).toEqual([
      '2:2 tickets.b becomes 1',
      '2:4 next 1 → 2, after another call has read it on line 2',
    ]);
    expect(await chainWith('peek')).toEqual(['2:7 tickets.b becomes 1']);
  });

  test('follows a message to the line of the server that computed its field', async () => {
    const source = `export function tell(state, _, ctx) {
      const term = 9;
      const count = state.items.length - 1;
      ctx.send('S1', { type: 'Count', term, count });
    }
    export function hear(state, message) {
      state.known = message.count;
    }`;
    const calls: Call[] = [
      ['tell', null, 'S2'],
      ['hear', { count: 1 }],
    ];
    const chain = await chainOf(source, { items: [7, 8], known: 0 }, calls, wrong.state('known'));
    expect(chain.map((line) => line.split(' ')[0])).toEqual(['1:3', '1:4', '2:7']);
  });
});

test('a change that is not on the disk is shown after the write that missed it', async () => {
  const source = `export function f(state, _, ctx) {
    ctx.persist();
    state.vote = 'S2';
  }`;
  expect(await chainOf(source, { vote: null }, [['f']], wrong.disk('vote'))).toEqual([
    '1:2 begins a write to disk',
    '1:3 vote null → "S2"',
  ]);
});

test('a wrong part of a result is shown on its own line, after the helper that computed it', async () => {
  const source = `function termAt(log, index) {
    return log[index] ?? 0;
  }
  export function f(state, next) {
    const unrelated = next * 2;
    return {
      unrelated,
      term: termAt(state.log, next),
    };
  }`;
  expect(await chainOf(source, { log: [4] }, [['f', 1]], wrong.result('term'))).toEqual([
    '1:2 log[1] is undefined; returns 0',
    '1:8 term is 0',
  ]);
});

describe('an action', () => {
  const source = `function isSeen(state, id) {
    return id <= state.last;
  }
  export function note(state, id) {
    state.last = id;
  }
  export function run(state, ids, ctx) {
    for (const id of ids) {
      if (id > 5) break;
      if (isSeen(state, id)) continue;
      ctx.send('C1', { type: 'Done', id });
    }
  }`;

  test('that is missing ends at the guard that came closest, which leads to the earlier write', async () => {
    const calls: Call[] = [
      ['note', 2],
      ['run', [2, 9]],
    ];
    const chain = await chainOf(source, { last: 0 }, calls, wrong.missing('send', { type: 'Done', id: 2 }));
    expect(chain[0]).toBe('1:5 last 0 → 2');
    expect(chain.slice(-2)).toEqual(['2:2 2 <= 2 is true', '2:10 isSeen(state, 2) is true, so line 11 is skipped']);
  });

  test('that is missing for one key ends at that key’s iteration', async () => {
    const chain = await chainOf(
      source,
      { last: 3 },
      [['run', [1, 2, 3]]],
      wrong.missing('send', { type: 'Done', id: 2 }),
    );
    expect(chain.at(-1)).toBe('1:10 isSeen(state, 2) is true, so line 11 is skipped');
  });

  test('that should not have happened shows the guards that allowed it', async () => {
    const chain = await chainOf(source, { last: 0 }, [['run', [1, 2]]], wrong.action('send', { id: 1 }));
    expect(chain).toContain('1:2 1 <= 0 is false');
    expect(chain.at(-1)).toMatch(/^1:11 sends C1 Done.*1/);
  });
});

test('a throw leads back to the value that was missing', async () => {
  const source = `export function f(state, index) {
    const entry = state.log[index];
    return entry.term;
  }`;
  expect(await chainOf(source, { log: [] }, [['f', 2]], { kind: 'throw' })).toEqual([
    '1:2 entry = undefined',
    '1:3 entry is undefined',
  ]);
});

test('a guard never claims to skip a finally block', async () => {
  const source = `export function f(state) {
    try {
      if (state.isBusy) return;
    } finally {
      if (state.isBusy) state.count = 0;
    }
  }`;
  expect((await chainOf(source, { isBusy: true, count: 0 }, [['f']], wrong.state('count'))).join()).not.toContain(
    'skipped',
  );
});

test('a check without a fact gets what its last call did', async () => {
  const source = `export function f(state, n) {
    state.n = n;
  }`;
  const calls: Call[] = [
    ['f', 1],
    ['f', 2],
  ];
  expect(
    await chainOf(source, { n: 0 }, calls, wrong.state('unknown'), [{ source: 'fallback', fact: undefined }]),
  ).toEqual(['2:2 n 1 → 2']);
});

test('a message that a helper only passes on is shown at the call of that helper', async () => {
  const source = `function toAll(message, ctx) {
    for (const peer of ['S2']) ctx.send(peer, message);
  }
  export function f(state, n, ctx) {
    toAll({ type: 'vote', n }, ctx);
  }`;
  const chain = await chainOf(source, {}, [['f', 3]], wrong.action('send', { type: 'vote' }));
  expect(chain.at(-1)).toMatch(/^1:5 sends S2 /);
  expect(chain.filter((line) => line.includes('sends'))).toHaveLength(1);
});

test('a helper that is skipped after a wrong write is not shown', async () => {
  const source = `function advance(state) {
    state.round++;
  }
  export function f(state, isAhead) {
    advance(state);
    if (isAhead) advance(state);
  }`;
  const chain = await chainOf(source, { round: 0 }, [['f', false]], wrong.state('round'));
  expect(chain.at(-1)).toBe('1:2 round 0 → 1');
});

test('shows the guard that dropped an item before the last one was added', async () => {
  const source = `export function onVote(state, { from, isEarly }, ctx) {
    if (isEarly) return;
    state.votes.push(from);
    if (state.votes.length >= 2) ctx.send('S2', { type: 'done' });
  }`;
  const calls: Call[] = [
    ['onVote', { from: 'S2', isEarly: true }],
    ['onVote', { from: 'S3', isEarly: false }],
  ];
  const chain = await chainOf(source, { votes: [] }, calls, wrong.missing('send', { type: 'done' }));
  expect(chain[0]).toBe('1:2 isEarly is true, so line 3 is skipped');
});

test("shows the checks that a handler passed before its helper's wrong write", async () => {
  const source = `function enter(state, round) {
    state.round = round;
  }
  function next(state) {
    enter(state, state.round + 1);
  }
  export function onTimeout(state, timeout) {
    if (timeout.round !== state.round) return;
    next(state);
  }`;
  const chain = await chainOf(source, { round: 0 }, [['onTimeout', { round: 0 }]], wrong.state('round'));
  expect(chain[0]).toBe('1:8 0 !== 0 is false');
});

test('shows the result of the helper that differs from the reference, however far it is from the fact', async () => {
  const source = `export function isNewer(n) {
    return n >= 1;
  }
  export function vote(state, n) {
    const a = isNewer(n);
    const b = a && n > 0;
    const c = b && n < 9;
    const d = c && n < 8;
    if (d) state.vote = n;
  }
  export function lead(state) {
    state.role = 'leader';
  }`;
  const calls: Call[] = [
    ['vote', 2],
    ['lead', null],
  ];
  const cause = { source: 'cause', fact: wrong.state('vote'), turn: 0, function: 'isNewer' } as const;
  expect(await chainOf(source, { vote: 0, role: '' }, calls, wrong.state('role'), [cause])).toContain(
    '1:2 2 >= 1 is true',
  );
});
