import { describe, expect, test } from 'vitest';
import { allReferenceParts, raftNode, referenceStore } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import * as onTheArray from '../../../solutions/task-01-log-replication/accepted/heartbeat-only.ts';
import * as spliced from '../../../solutions/task-02-log-matching/accepted/spliced-array.ts';
import { checkersNamed } from '../../harness/protocol/known.ts';
import { raftView } from './view.ts';
import type { ProtocolView, Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { LogAccess } from './log.ts';
import { PartViews } from './part-views.ts';
import type { FollowerPart, RaftContext, RaftParts, SnapshotPart, WholeParts } from './parts.ts';
import { freshRaftState, type LogEntry, type RaftState } from './state.ts';
import '../index.ts';

const entry = (term: number): LogEntry => ({ term, command: { op: 'noop' } });
const terms = ({ log }: RaftState): number[] => log.map(({ term }) => term);

/** Entries 1 to 4 were cut off, the last of term 2; 5 and 6 are there. */
function cutState(): RaftState {
  return {
    ...freshRaftState(),
    currentTerm: 3,
    log: [entry(2), entry(3)],
    lastDiscardedIndex: 4,
    snapshot: { lastIncludedIndex: 4, lastIncludedTerm: 2, data: null },
  };
}

const { snapshots } = allReferenceParts as { readonly snapshots: SnapshotPart };
const context = {} as RaftContext;

/** What the parts of a node see of this state. */
function seenIn(
  state: RaftState,
  log = snapshots.log,
): { readonly views: PartViews; readonly by: (name: 'leader' | 'follower' | 'snapshots') => RaftState } {
  const views = new PartViews(log);
  views.know(state);
  const mirror = { look: (seen: RaftState) => seen };
  const parts = views.of({
    leader: mirror,
    follower: mirror,
    snapshots: mirror,
  } as unknown as WholeParts) as unknown as Record<string, typeof mirror>;
  return { views, by: (name) => (parts[name] as typeof mirror).look(state) };
}

describe('a part that was written before snapshots', () => {
  test('finds an entry where the paper has it, and the term of the last one that was cut off', () => {
    const seen = seenIn(cutState()).by('follower');
    expect(seen.log).toHaveLength(6);
    expect([seen.log[3]?.term, seen.log[4]?.term, seen.log[5]?.term]).toEqual([2, 2, 3]);
  });

  test.each(['append', 'truncateFrom'] as const)(
    'gets a new array by %s, as in its own task, though task 9 changes the log in place',
    (change) => {
      const inPlace: LogAccess = {
        ...snapshots.log,
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(index - 1),
      };
      const { views, by } = seenIn({ ...freshRaftState(), log: [entry(1), entry(1)] }, inPlace);
      const changed = (seen: RaftState) =>
        change === 'append' ? views.log.append(seen, entry(2)) : views.log.truncateFrom(seen, 2);
      const before = by('follower').log;
      changed(by('follower'));
      expect([before.length, terms(by('follower'))]).toEqual([2, change === 'append' ? [1, 1, 2] : [1]]);
      // Task 9's own code knows its accessors.
      const held = by('snapshots').log;
      changed(by('snapshots'));
      expect(by('snapshots').log).toBe(held);
    },
  );

  test('is right also if it reckons with a log that was cut', () => {
    const state = cutState();
    const seen = seenIn(state).by('follower');
    for (const { lastDiscardedIndex, log, snapshot } of [state, seen]) {
      expect(lastDiscardedIndex + log.length).toBe(6);
      expect(log[5 - lastDiscardedIndex - 1]?.term).toBe(2);
      expect(snapshots.log.termAt({ ...state, lastDiscardedIndex, log, snapshot }, 4)).toBe(2);
    }
  });

  test.each<[string, (seen: RaftState) => unknown, readonly number[]]>([
    ['adds', ({ log }) => log.push(entry(4)), [2, 3, 4]],
    ['splices', ({ log }) => log.splice(5, 1, entry(4), entry(5)), [2, 4, 5]],
    ['writes', ({ log }) => (log[5] = entry(4)), [2, 4]],
    ['shortens', ({ log }) => (log.length = 5), [2]],
    ['puts a new array there', (seen) => (seen.log = [...seen.log.slice(0, 5), entry(4)]), [2, 4]],
    ['puts all back', (seen) => Object.assign(seen, { ...seen }), [2, 3]],
    [
      'mixes all ways',
      (seen) => {
        const { log } = seen;
        log.push(entry(4));
        seen.log = log.filter(({ term }) => term !== 3);
        seen.log.push(entry(5));
      },
      [2, 4, 5],
    ],
  ])('changes the log itself: %s', (_way, change, left) => {
    const state = cutState();
    const { views, by } = seenIn(state);
    change(by('follower'));
    expect(terms(frozenCopy(state))).toEqual(left);
    expect(state.lastDiscardedIndex).toBe(4);
    expect(views.log.lastIndex(by('leader'))).toBe(4 + left.length);
    expect(by('leader').log).toHaveLength(4 + left.length);
  });

  test('may hold on to the state while the log is cut', () => {
    const state = { ...freshRaftState(), log: [1, 1, 2, 2, 2, 3].map(entry), lastApplied: 5, commitIndex: 5 };
    const { views, by } = seenIn(state);
    const seen = by('follower');
    seen.log.push(entry(3));
    void snapshots.compact(
      by('snapshots'),
      Object.assign(context, { log: views.log, persist: () => Promise.resolve() }),
    );
    expect([state.lastDiscardedIndex, terms(state)]).toEqual([5, [3, 3]]);
    expect(seen.log.length).toBe(7);
    seen.log.push(entry(4));
    expect(terms(state)).toEqual([3, 3, 4]);
  });

  test('sees a state like any other: it can be copied, and takes new fields', () => {
    const state = cutState();
    const seen = seenIn(state).by('leader') as RaftState & { extra?: number };
    expect(structuredClone(seen)).toMatchObject({ currentTerm: 3, lastDiscardedIndex: 0, snapshot: null });
    seen.extra = 1;
    seen.extra += 1;
    seen.currentTerm = 7;
    expect(frozenCopy(state)).toMatchObject({ extra: 2, currentTerm: 7 });
  });
});

test("task 9's accessors may be an object of a class", () => {
  class Accessors {
    lastIndex(state: RaftState): number {
      return state.lastDiscardedIndex + state.log.length;
    }
  }
  expect(new PartViews(new Accessors() as unknown as LogAccess).log.lastIndex(cutState())).toBe(6);
});

test('what a part keeps in state.own is its own', () => {
  const { by } = seenIn(cutState());
  by('leader').own['busy'] = true;
  expect(by('follower').own).toEqual({});
  by('follower').own = { busy: false };
  expect(by('leader').own).toEqual({ busy: true });
});

describe('designs that earlier tasks accept, in a node with snapshots', () => {
  const stormy: Scenario = {
    name: 'bad weather',
    servers: 3,
    clients: 2,
    network: { loss: 0.05, duplication: 0.1, late: 0.1 },
    faults: { kinds: ['crash', 'isolate', 'split', 'slow-disk'], episodes: 5, forMs: 2500 },
    workload: { everyMs: 60, command: (count) => ({ type: 'write', key: 'x', value: count }) },
    settleWithinMs: 6000,
    mustAnswer: true,
  };

  const checkers = checkersNamed(['DUR', 'LM', 'LAO', 'LC', 'SMS', 'APPLY-ORDER', 'SNAPSHOT']);

  async function run(parts: Partial<RaftParts>, seed: number, exchangeStates = false): Promise<Run> {
    const program = raftNode({ ...allReferenceParts, store: referenceStore, ...parts });
    const protocol = raftView as unknown as ProtocolView;
    const done = await runScenario({
      scenario: stormy,
      seed,
      open: openWith(program),
      protocol,
      checkers,
      exchangeStates,
    });
    expect(done.broken?.violation ?? done.error?.fault ?? done.ceiling, `seed ${seed}`).toBeUndefined();
    return done;
  }

  test.each<[string, Partial<RaftParts>]>([
    ['a follower that splices the array', { follower: spliced as unknown as FollowerPart }],
    ['a leader that sends slices of it', { leader: onTheArray }],
  ])('%s', async (_design, parts) => {
    for (let seed = 1; seed <= 4; seed++) await run(parts, seed);
    expect((await run(parts, 1, true)).trace.hash()).toBe((await run(parts, 1)).trace.hash());
  });
});
