import { describe, expect, test } from 'vitest';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { formatLines, graphOfCalls } from '../../testing/explain/explain-calls.ts';
import type { Call } from '../../testing/explain/record-calls.ts';
import { describeLink, isPassedCheck, passesOn, type ReachedLink } from './link.ts';
import type { ExecutionGraph } from './execution-graph.ts';
import { startsOf, type Lead } from './find-leads.ts';
import { followLinks } from './follow-links.ts';

/** Returns the five nearest lines that say something, in the order in which they produced their values. */
function nearestLines(graph: ExecutionGraph, links: readonly ReachedLink[]) {
  return links
    .filter((link) => link.step.statement.kind !== 'entry' && !(link.parent && passesOn(link)))
    .filter((link) => link.distance <= 1 || !isPassedCheck(link))
    .map((link) => ({ ...link, ...describeLink(graph, link) }))
    .filter(({ notes, parent }) => notes.length > 0 || !parent)
    .filter(({ step }, i, all) => all.findIndex((other) => other.step.statement.line === step.statement.line) === i)
    .slice(0, 5)
    .sort((a, b) => graph.completionOf(a.step) - graph.completionOf(b.step));
}

/** Makes the calls in order, and follows `fact` back from the last. */
async function follow(source: string, state: object, calls: readonly Call[], fact: WrongFact, ...more: Lead[]) {
  const graph = await graphOfCalls(source, state, calls);
  const starts = startsOf(graph, [{ fact, node: 'S1', since: 0, turn: calls.length - 1 }, ...more]);
  const links = followLinks(graph, starts);
  return {
    chain: formatLines(nearestLines(graph, links)),
    /** All that the fact depends on, the nearest first. */
    lines: links.map(({ step }) => step.statement.line),
    skippedLines: links.flatMap(({ skipped }) => skipped?.line ?? []),
  };
}

const chainOf = async (...args: Parameters<typeof follow>) => (await follow(...args)).chain;

describe('a wrong field', () => {
  test('starts at the iteration that wrote its key, and shows nothing that ran later', async () => {
    const source = `export function f(state, peers) {
      for (const peer of peers)
        state.next[peer] = peer.length;
      state.other = 1;
    }`;
    expect(await chainOf(source, { next: {} }, [['f', ['a', 'bb', 'ccc']]], wrong.state('next', 'bb'))).toEqual([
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
    expect(await follow(source, { locked: 0, round: 0 }, [['f', 3]], wrong.state('round'))).toMatchObject({
      chain: ['1:2 state.locked is 0, so > is false'],
      skippedLines: [3],
    });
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
    const { chain, lines } = await follow(source, { promised: 0, accepted: 0 }, calls, wrong.state('accepted'));
    expect(chain).toEqual(['1:3 while it waits, promised 0 → 3', '2:4 accepted 0 → 1']);
    expect(lines).toContain(2);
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
      '2:4 next 1 → 2, after another call has read it',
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
    expect(chain.slice(-2)).toEqual([
      '2:2 id and state.last are both 2, so <= is true',
      '2:10 isSeen(state, 2) is true',
    ]);
  });

  test("that is missing for one key ends at that key's iteration", async () => {
    const chain = await chainOf(
      source,
      { last: 3 },
      [['run', [1, 2, 3]]],
      wrong.missing('send', { type: 'Done', id: 2 }),
    );
    expect(chain.at(-1)).toBe('1:10 isSeen(state, 2) is true');
  });

  test('that should not have happened shows the guards that allowed it', async () => {
    const chain = await chainOf(source, { last: 0 }, [['run', [1, 2]]], wrong.action('send', { id: 1 }));
    expect(chain).toContain('1:2 id is 1, state.last is 0, so <= is false');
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
  const { lines, skippedLines } = await follow(source, { isBusy: true, count: 0 }, [['f']], wrong.state('count'));
  expect(lines).toContain(5);
  expect(skippedLines).toEqual([]);
});

test('a check without a fact gets what its last call did', async () => {
  const source = `export function f(state, n) {
    state.n = n;
  }`;
  const calls: Call[] = [
    ['f', 1],
    ['f', 2],
  ];
  expect(await chainOf(source, { n: 0 }, calls, wrong.state('unknown'), { node: 'S1', since: 1, turn: 1 })).toEqual([
    '2:2 n 1 → 2',
  ]);
});

test('a wrong write comes before a guard that prevented another', async () => {
  const source = `function advance(state) {
    state.round++;
  }
  export function f(state, isAhead) {
    advance(state);
    if (isAhead) advance(state);
  }`;
  const { lines } = await follow(source, { round: 0 }, [['f', false]], wrong.state('round'));
  expect(lines.slice(0, 2)).toEqual([2, 6]);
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
  expect(chain[0]).toBe('1:2 isEarly is true');
});

test("reaches the checks that a handler passed before its helper's wrong write", async () => {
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
  const { lines } = await follow(source, { round: 0 }, [['onTimeout', { round: 0 }]], wrong.state('round'));
  expect(lines).toContain(8);
});

test('a long chain keeps the five lines that are nearest to the fact', async () => {
  const source = `export function f(state, a) {
    const b = a + 1;
    const c = b + 1;
    const d = c + 1;
    const e = d + 1;
    const g = e + 1;
    const h = g + 1;
    state.n = h + 1;
  }`;
  const chain = await chainOf(source, { n: 0 }, [['f', 0]], wrong.state('n'));
  expect(chain.map((line) => line.split(' ')[0])).toEqual(['1:4', '1:5', '1:6', '1:7', '1:8']);
});
