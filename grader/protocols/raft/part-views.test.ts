import { describe, expect, test } from 'vitest';
import { allReferenceParts, raftNode, referenceStore } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import * as onTheArray from '../../../solutions/task-01-log-replication/accepted/heartbeat-only.ts';
import * as spliced from '../../../solutions/task-02-log-matching/accepted/spliced-array.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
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

/** A state with entries 5 and 6. Entries 1 to 4 are compacted, and entry 4 had term 2. */
function compactedState(): RaftState {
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

/** Creates views of `state`. `by(name)` returns the view that the named part receives. */
function createViews(
  state: RaftState,
  log = snapshots.log,
): { readonly views: PartViews; readonly by: (name: 'leader' | 'follower' | 'snapshots') => RaftState } {
  const views = new PartViews(log);
  views.attach(state);
  const mirror = { look: (view: RaftState) => view };
  const parts = views.wrapParts({
    leader: mirror,
    follower: mirror,
    snapshots: mirror,
  } as unknown as WholeParts) as unknown as Record<string, typeof mirror>;
  return { views, by: (name) => (parts[name] as typeof mirror).look(state) };
}

describe('a part that is unaware of snapshots', () => {
  test('sees entries at their uncompacted positions, and the term of the last discarded entry', () => {
    const view = createViews(compactedState()).by('follower');
    expect(view.log).toHaveLength(6);
    expect([view.log[3]?.term, view.log[4]?.term, view.log[5]?.term]).toEqual([2, 2, 3]);
  });

  test('may change the result of entriesFrom, even if task 9 returns the log itself', () => {
    const state = compactedState();
    const { views, by } = createViews(state, { ...snapshots.log, entriesFrom: ({ log }) => log });
    expect(views.log.entriesFrom(by('leader'), 5).shift()).toEqual(entry(2));
    expect(terms(state)).toEqual([2, 3]);
  });

  test.each(['append', 'truncateFrom'] as const)(
    'gets a new array from %s, even if task 9 changes the log in place',
    (change) => {
      const inPlace: LogAccess = {
        ...snapshots.log,
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(index - 1),
      };
      const { views, by } = createViews({ ...freshRaftState(), log: [entry(1), entry(1)] }, inPlace);
      const applyChange = (view: RaftState) =>
        change === 'append' ? views.log.append(view, entry(2)) : views.log.truncateFrom(view, 2);
      const before = by('follower').log;
      applyChange(by('follower'));
      expect([before.length, terms(by('follower'))]).toEqual([2, change === 'append' ? [1, 1, 2] : [1]]);
      // Task 9's own view gets no defensive copy.
      const originalLog = by('snapshots').log;
      applyChange(by('snapshots'));
      expect(by('snapshots').log).toBe(originalLog);
    },
  );

  test('also works if it accounts for lastDiscardedIndex', () => {
    const state = compactedState();
    const view = createViews(state).by('follower');
    for (const { lastDiscardedIndex, log, snapshot } of [state, view]) {
      expect(lastDiscardedIndex + log.length).toBe(6);
      expect(log[5 - lastDiscardedIndex - 1]?.term).toBe(2);
      expect(snapshots.log.termAt({ ...state, lastDiscardedIndex, log, snapshot }, 4)).toBe(2);
    }
  });

  test.each<[string, (view: RaftState) => unknown, readonly number[]]>([
    ['adds', ({ log }) => log.push(entry(4)), [2, 3, 4]],
    ['splices', ({ log }) => log.splice(5, 1, entry(4), entry(5)), [2, 4, 5]],
    ['writes', ({ log }) => (log[5] = entry(4)), [2, 4]],
    ['shortens', ({ log }) => (log.length = 5), [2]],
    ['puts a new array there', (view) => (view.log = [...view.log.slice(0, 5), entry(4)]), [2, 4]],
    ['puts all back', (view) => Object.assign(view, { ...view }), [2, 3]],
    [
      'mixes all ways',
      (view) => {
        const { log } = view;
        log.push(entry(4));
        view.log = log.filter(({ term }) => term !== 3);
        view.log.push(entry(5));
      },
      [2, 4, 5],
    ],
  ])('can modify the log array directly: %s', (_name, change, expectedTerms) => {
    const state = compactedState();
    const { views, by } = createViews(state);
    change(by('follower'));
    expect(terms(frozenCopy(state))).toEqual(expectedTerms);
    expect(state.lastDiscardedIndex).toBe(4);
    expect(views.log.lastIndex(by('leader'))).toBe(4 + expectedTerms.length);
    expect(by('leader').log).toHaveLength(4 + expectedTerms.length);
  });

  test('can keep using its view after compaction', () => {
    const state = { ...freshRaftState(), log: [1, 1, 2, 2, 2, 3].map(entry), lastApplied: 5, commitIndex: 5 };
    const { views, by } = createViews(state);
    const view = by('follower');
    view.log.push(entry(3));
    void snapshots.compact(
      by('snapshots'),
      Object.assign(context, { log: views.log, persist: () => Promise.resolve() }),
    );
    expect([state.lastDiscardedIndex, terms(state)]).toEqual([5, [3, 3]]);
    expect(view.log.length).toBe(7);
    view.log.push(entry(4));
    expect(terms(state)).toEqual([3, 3, 4]);
  });

  test('can clone its view and add fields to it', () => {
    const state = compactedState();
    const view = createViews(state).by('leader') as RaftState & { extra?: number };
    expect(structuredClone(view)).toMatchObject({ currentTerm: 3, lastDiscardedIndex: 0, snapshot: null });
    view.extra = 1;
    view.extra += 1;
    view.currentTerm = 7;
    expect(frozenCopy(state)).toMatchObject({ extra: 2, currentTerm: 7 });
  });
});

test("task 9's accessors may be a class instance", () => {
  class Accessors {
    lastIndex(state: RaftState): number {
      return state.lastDiscardedIndex + state.log.length;
    }
  }
  expect(new PartViews(new Accessors() as unknown as LogAccess).log.lastIndex(compactedState())).toBe(6);
});

test('each part has a separate state.own', () => {
  const { by } = createViews(compactedState());
  by('leader').own['busy'] = true;
  expect(by('follower').own).toEqual({});
  by('follower').own = { busy: false };
  expect(by('leader').own).toEqual({ busy: true });
});

describe('alternative designs of earlier tasks work in a node with snapshots', () => {
  const faultyScenario: Scenario = {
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
    const result = await runScenario({
      scenario: faultyScenario,
      seed,
      open: openWith(program),
      protocol,
      checkers,
      exchangeStates,
    });
    expect(result.broken?.violation ?? result.error?.fault ?? result.exceeded, `seed ${seed}`).toBeUndefined();
    return result;
  }

  test.each<[string, Partial<RaftParts>]>([
    ['a follower that splices the array', { follower: spliced as unknown as FollowerPart }],
    ['a leader that sends slices of it', { leader: onTheArray }],
  ])('%s', async (_design, parts) => {
    for (let seed = 1; seed <= 4; seed++) await run(parts, seed);
    expect((await run(parts, 1, true)).trace.hash()).toBe((await run(parts, 1)).trace.hash());
  });
});
