import { describe, expect, test } from 'vitest';
import { raftCheckers } from './checkers/index.ts';
import { raftView } from './view.ts';
import type { ProtocolView, Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { raftNode, referenceParts } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { electionTiming } from '../../harness/node/timing.ts';
import { commitView } from './replication.ts';
import { uncompactedLog, type LogAccess } from './log.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';
import type { ApplyChannelPart, LivePart, NoOpPart, RaftContext, RaftParts, SnapshotPart } from './parts.ts';
import { freshRaftState, type RaftState } from './state.ts';

// Tests the contracts of tasks 6 to 9 with minimal implementations of their parts. All other parts are references.

const put = (key: string): object => ({ command: { op: 'put', key, value: key } });

async function run(
  parts: Partial<RaftParts>,
  scenario: Omit<Scenario, 'name'>,
  seed = 1,
  exchangeStates = false,
): Promise<Run> {
  const program = raftNode(parts);
  const result = await runScenario({
    scenario: { name: 'toy', manualTimers: ['election'], ...scenario },
    seed,
    open: openWith(program),
    protocol: raftView as unknown as ProtocolView,
    checkers: Object.values(raftCheckers),
    exchangeStates,
  });
  expect(result.broken?.violation ?? result.error?.fault ?? result.exceeded, `seed ${seed}`).toBeUndefined();
  return result;
}

type StepEvent = Extract<TraceEvent, { kind: 'step' }>;
const stepsOf = ({ trace }: Run, node: string): StepEvent[] =>
  trace.events.filter((event): event is StepEvent => event.kind === 'step' && event.node === node);
const effectsOf = ({ trace }: Run, node: string) =>
  trace.events.flatMap((event) =>
    event.kind === 'leave' && event.node === node ? [{ at: event.at, ...event.departure }] : [],
  );
const finalState = (result: Run, node: string): RaftState =>
  stepsOf(result, node).at(-1)?.after as unknown as RaftState;

/** Returns the virtual time of the node's first step after which `predicate` holds, or Infinity. */
function timeOf(result: Run, node: string, predicate: (state: RaftState) => boolean): number {
  return stepsOf(result, node).find(({ after }) => predicate(after as unknown as RaftState))?.at ?? Infinity;
}

const electS1 = [
  { do: 'timeout', node: 'S1', timer: 'election' },
  { do: 'wait', ms: 40 },
] as const;

/** Task 6: sends RPCs to all peers concurrently and handles each reply as it arrives. */
const asyncLive: LivePart = {
  async propose(state, message, ctx, parts) {
    ctx.log.append(state, { term: state.currentTerm, command: message.command });
    const index = ctx.log.lastIndex(state);
    const term = state.currentTerm;
    // Not awaited: each call handles its own reply.
    for (const peer of ctx.peers) void replicateTo(peer, state, ctx, parts);
    await ctx.persist();
    advanceCommit(state, ctx, parts);
    state.own['waiting'] = { ...(state.own['waiting'] as object | undefined), [index]: { term, request: ctx.request } };
  },
  replicate(state, ctx, parts) {
    for (const peer of ctx.peers) void replicateTo(peer, state, ctx, parts);
  },
  onReplicated: () => undefined,
  onDurable: (state, ctx, parts) => {
    advanceCommit(state, ctx, parts);
  },
  onApplied: () => undefined,
  onSteppedDown: () => undefined,
};

async function replicateTo(peer: string, state: RaftState, ctx: RaftContext, parts: RaftParts): Promise<void> {
  const request = parts.leader.makeAppendEntries(state, peer, ctx);
  try {
    const reply = (await ctx.rpc(peer, request, 2000)) as AppendEntriesReply;
    await parts.leader.onAppendEntriesReply(state, { from: peer, request, reply }, ctx);
  } catch {
    return; // The next heartbeat tries again.
  }
  advanceCommit(state, ctx, parts);
}

function advanceCommit(state: RaftState, ctx: RaftContext, parts: RaftParts): void {
  if (state.role !== 'leader') return;
  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  void parts.machine.applyCommitted(state, ctx);
  const waiting = (state.own['waiting'] ?? {}) as Record<string, { term: number; request: number }>;
  for (const [index, { term, request }] of Object.entries(waiting)) {
    if (Number(index) <= state.lastApplied && ctx.log.termAt(state, Number(index)) === term)
      ctx.reply({ ok: true }, request);
  }
}

describe('task 6: an async live part', () => {
  const blackHole: Scenario['script'] = [
    ...electS1,
    { do: 'hold', from: 'S1', to: 'S4' },
    { do: 'hold', from: 'S1', to: 'S5' },
    { do: 'ask', node: 'S1', message: put('x') },
    { do: 'wait', ms: 300 },
  ];

  test('commits and replies after one round trip to a majority, even if the other peers are silent', async () => {
    const result = await run({ live: asyncLive }, { servers: 5, script: blackHole });
    const askedAt = stepsOf(result, 'S1').find(({ event }) => event.kind === 'client')?.at ?? 0;
    // Without faults, a message takes at most 10 ms and a write at most 2 ms.
    expect(timeOf(result, 'S1', ({ commitIndex }) => commitIndex === 1)).toBeLessThanOrEqual(askedAt + 24);
    const answer = effectsOf(result, 'S1').find(({ kind }) => kind === 'answer');
    expect(answer).toMatchObject({ reply: { ok: true } });
    expect(answer?.at).toBeLessThanOrEqual(askedAt + 24);
  });

  test('keeps sending heartbeats while RPCs hang', async () => {
    const result = await run({ live: asyncLive }, { servers: 5, script: blackHole });
    const heartbeats = stepsOf(result, 'S2').filter(
      ({ event }) => event.kind === 'message' && event.message.type === 'AppendEntries',
    );
    expect(heartbeats.length).toBeGreaterThanOrEqual(6);
  });

  test('stays safe and live under random faults, with the same trace under exchangeStates', async () => {
    const faultyScenario: Omit<Scenario, 'name'> = {
      servers: 3,
      manualTimers: [],
      network: { loss: 0.05, duplication: 0.1, late: 0.05 },
      faults: { kinds: ['crash', 'isolate', 'slow-disk', 'pause'], episodes: 4, forMs: 1500 },
      workload: { everyMs: 60, command: (count) => put(`k${count}`) },
      settleWithinMs: 6000,
    };
    for (let seed = 1; seed <= 8; seed++) {
      const result = await run({ live: asyncLive }, faultyScenario, seed);
      expect(finalState(result, 'S1').commitIndex).toBeGreaterThan(3);
      expect((await run({ live: asyncLive }, faultyScenario, seed, true)).trace.hash()).toBe(result.trace.hash());
    }
  });
});

/** Task 7: the slow channel applies one entry per timer tick. */
const applyEveryMs = 30;
const slowChannel: ApplyChannelPart = {
  onSteppedDown: () => undefined,
  onCommitAdvanced({ own }, ctx) {
    if (own['isTicking'] === true) return;
    own['isTicking'] = true;
    ctx.setTimer('apply', applyEveryMs);
  },
  onTimer(state, _name, ctx, parts) {
    const index = state.lastApplied + 1;
    const entry = index <= state.commitIndex ? ctx.log.entriesFrom(state, index)[0] : undefined;
    state.own['isTicking'] = entry !== undefined;
    if (!entry) return;
    const result = parts.machine.applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
    ctx.setTimer('apply', applyEveryMs);
  },
};

describe('task 7: a slow apply channel', () => {
  const script: Scenario['script'] = [
    ...electS1,
    ...['a', 'b', 'c', 'd', 'e'].map((key) => ({ do: 'ask', node: 'S1', message: put(key) }) as const),
    { do: 'wait', ms: 1000 },
  ];

  test('applies one entry at a time, in order, long after they were committed', async () => {
    const result = await run({ channel: slowChannel }, { servers: 3, script });
    const applied = effectsOf(result, 'S1').filter((effect) => effect.kind === 'apply');
    expect(applied.map(({ index }) => index)).toEqual([1, 2, 3, 4, 5]);
    const gaps = applied.slice(1).map(({ at }, i) => at - (applied[i]?.at ?? 0));
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(applyEveryMs);
    expect(timeOf(result, 'S1', ({ commitIndex }) => commitIndex === 5)).toBeLessThan(applied[2]?.at ?? 0);
  });

  test('delays the reply to the leader only if onCommitAdvanced returns a promise', async () => {
    const awaited: ApplyChannelPart = {
      onSteppedDown: () => undefined,
      onCommitAdvanced: async (_state, ctx) => ctx.after(applyEveryMs),
    };
    const floating: ApplyChannelPart = { ...awaited, onCommitAdvanced: (_state, ctx) => void ctx.after(applyEveryMs) };
    for (const [channel, delayMs] of [
      [awaited, applyEveryMs],
      [floating, 0],
    ] as const) {
      const result = await run({ channel }, { servers: 3, script });
      const receivedAt = stepsOf(result, 'S2')
        .filter(({ event }) => event.kind === 'message' && event.message.type === 'AppendEntries')
        .map(({ at }) => at);
      const answered = effectsOf(result, 'S2').filter(
        (effect) => effect.kind === 'reply' && effect.request.type === 'AppendEntries',
      );
      expect(answered.length).toBeGreaterThan(10);
      expect((answered[0]?.at ?? 0) - (receivedAt[0] ?? 0) >= delayMs).toBe(true);
      expect(answered.some(({ at }) => receivedAt.includes(at))).toBe(delayMs === 0);
    }
  });

  test('does not delay heartbeats', async () => {
    const result = await run({ channel: slowChannel }, { servers: 3, script });
    const heartbeats = stepsOf(result, 'S1')
      .filter(({ event }) => event.kind === 'timer' && event.name === 'heartbeat')
      .map(({ at }) => at);
    const gaps = heartbeats.slice(1).map((at, i) => at - (heartbeats[i] ?? 0));
    expect(new Set(gaps)).toEqual(new Set([electionTiming.heartbeatMs]));
    expect(heartbeats.length).toBeGreaterThan(15);
  });
});

/** Task 8: each new leader appends a no-op in its term. */
const noop: NoOpPart = {
  onElected(state, ctx) {
    if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;
    ctx.log.append(state, { term: state.currentTerm, command: { op: 'noop' } });
    void ctx.persist();
  },
  canServeRead: (state, ctx) =>
    state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm,
};

describe('task 8: a no-op part', () => {
  test('appends one no-op per term won, even when every vote is duplicated', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const result = await run(
        { noop },
        {
          servers: 5,
          network: { duplication: 1, lateMsMax: 30 },
          script: [
            ...electS1,
            { do: 'wait', ms: 200 },
            { do: 'timeout', node: 'S2', timer: 'election' },
            { do: 'wait', ms: 300 },
          ],
        },
        seed,
      );
      const termsOf = (node: string): number[] => finalState(result, node).log.map(({ term }) => term);
      expect(termsOf('S1')).toEqual([1, 2]);
      expect(termsOf('S2')).toEqual([1, 2]);
    }
  });

  test('appends one no-op per term won when the election part is async', async () => {
    const { election } = referenceParts;
    const onVoteReply: typeof election.onVoteReply = async (state, answer, ctx) => {
      await ctx.persist();
      await election.onVoteReply(state, answer, ctx);
    };
    const script = [...electS1, { do: 'wait', ms: 200 }] as const;
    const result = await run(
      { noop, election: { ...election, onVoteReply } },
      { servers: 5, disk: { writeMsMin: 5, writeMsMax: 5 }, script },
    );
    expect(finalState(result, 'S1').log.map(({ term }) => term)).toEqual([1]);
  });

  test('sends no AppendEntries if the leader is deposed while onElected waits', async () => {
    const waiting: NoOpPart = { ...noop, onElected: (_state, ctx) => ctx.after(100) };
    const result = await run(
      { noop: waiting },
      { servers: 3, script: [...electS1, { do: 'timeout', node: 'S2', timer: 'election' }, { do: 'wait', ms: 300 }] },
    );
    expect(finalState(result, 'S1').role).toBe('follower');
    expect(
      effectsOf(result, 'S1').filter((effect) => effect.kind === 'send' && effect.message.type === 'AppendEntries'),
    ).toEqual([]);
  });

  test('commits entries of earlier terms without a client request (Raft §5.4.2)', async () => {
    const initialState = { currentTerm: 1, log: [{ term: 1, command: { op: 'put', key: 'x', value: 1 } }] };
    const result = await run(
      { noop },
      {
        servers: 3,
        start: { S1: initialState, S2: initialState, S3: initialState },
        script: [...electS1, { do: 'wait', ms: 200 }],
      },
    );
    expect(finalState(result, 'S1').commitIndex).toBe(2);
    expect(finalState(result, 'S3').lastApplied).toBe(2);
    expect(noop.canServeRead(finalState(result, 'S1'), { log: uncompactedLog } as RaftContext)).toBe(true);
  });

  test('includes the no-op in the first AppendEntries of the term', async () => {
    const result = await run({ noop }, { servers: 3, script: [...electS1] });
    const first = effectsOf(result, 'S1').find(
      (effect) => effect.kind === 'send' && effect.message.type === 'AppendEntries',
    );
    expect(first?.kind === 'send' && (first.message as AppendEntries).entries).toHaveLength(1);
  });
});

/** Task 9: accessors for a log whose prefix has been replaced by a snapshot. */
const offsetLog: LogAccess = {
  lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
  termAt: (state, index) =>
    index === state.lastDiscardedIndex
      ? (state.snapshot?.lastIncludedTerm ?? 0)
      : state.log[index - state.lastDiscardedIndex - 1]?.term,
  // Return nothing if `index` was discarded: the caller would put the remaining entries at the wrong indices.
  entriesFrom: (state, index) =>
    index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1),
  append: (state, ...entries) => {
    state.log = [...state.log, ...entries];
  },
  truncateFrom: (state, index) => {
    state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
  },
};

const THRESHOLD = 4;
const snapshots: SnapshotPart = {
  log: offsetLog,
  takeSnapshot: (state, ctx) => ({
    lastIncludedIndex: state.lastApplied,
    lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,
    data: structuredClone(state.machine),
  }),
  compact(state, ctx) {
    if (state.lastApplied - state.lastDiscardedIndex < THRESHOLD) return;
    const snapshot = snapshots.takeSnapshot(state, ctx);
    state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
    state.lastDiscardedIndex = snapshot.lastIncludedIndex;
    state.snapshot = snapshot;
    void ctx.persist();
  },
  trim: (_state, message) => message,
  restore(state) {
    if (!state.snapshot) return;
    state.machine = structuredClone(state.snapshot.data) as RaftState['machine'];
    state.commitIndex = state.lastApplied = state.snapshot.lastIncludedIndex;
  },
  makeInstallSnapshot(state, peer, ctx) {
    const next = state.nextIndex[peer] ?? 1;
    if (state.snapshot === null || next > state.lastDiscardedIndex) return undefined;
    return {
      type: 'InstallSnapshot',
      term: state.currentTerm,
      leaderId: ctx.id,
      ...state.snapshot,
      offset: 0,
      done: true,
    };
  },
  onInstallSnapshot(state, { term, lastIncludedIndex, lastIncludedTerm, data }, ctx) {
    if (term > state.currentTerm) {
      state.currentTerm = term;
      state.votedFor = null;
    }
    if (term < state.currentTerm || lastIncludedIndex <= state.commitIndex) return { term: state.currentTerm };
    state.role = 'follower';
    state.log =
      ctx.log.termAt(state, lastIncludedIndex) === lastIncludedTerm
        ? ctx.log.entriesFrom(state, lastIncludedIndex + 1)
        : [];
    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
    state.lastDiscardedIndex = lastIncludedIndex;
    snapshots.restore(state, ctx);
    void ctx.persist();
    return { term: state.currentTerm };
  },
  onInstallSnapshotReply(state, { from, request, reply }) {
    if (reply.term !== state.currentTerm || state.role !== 'leader') return;
    state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
    state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
  },
};

describe('task 9: a log with an offset', () => {
  const putRequests = (from: number, to: number) =>
    Array.from({ length: to - from + 1 }, (_, i) => ({ do: 'ask', node: 'S1', message: put(`k${from + i}`) }) as const);
  const { follower } = referenceParts;

  test('checks prevLogIndex = lastIncludedIndex through termAt (Raft §7, Fig. 13)', () => {
    const state = {
      ...freshRaftState(),
      currentTerm: 3,
      lastDiscardedIndex: 4,
      snapshot: { lastIncludedIndex: 4, lastIncludedTerm: 2, data: {} },
      log: [],
    };
    const ctx = { id: 'S2', log: offsetLog, persist: () => Promise.resolve() } as unknown as RaftContext;
    const message: AppendEntries = {
      type: 'AppendEntries',
      term: 3,
      leaderId: 'S1',
      prevLogIndex: 4,
      prevLogTerm: 2,
      entries: [{ term: 3, command: { op: 'noop' } }],
      leaderCommit: 0,
    };
    expect(follower.onAppendEntries(state, { ...message, prevLogTerm: 1 }, ctx)).toMatchObject({ success: false });
    expect(follower.onAppendEntries(state, message, ctx)).toEqual({ term: 3, success: true });
    expect(state.log).toHaveLength(1);
    expect(offsetLog.lastIndex(state)).toBe(5);
  });

  test('keeps logs short and state machines equal with the reference parts', async () => {
    const result = await run(
      { snapshots },
      { servers: 3, script: [...electS1, ...putRequests(1, 10), { do: 'wait', ms: 300 }] },
    );
    for (const node of ['S1', 'S2', 'S3']) {
      const state = finalState(result, node);
      expect(offsetLog.lastIndex(state)).toBe(10);
      expect(state.log.length).toBeLessThan(THRESHOLD);
      expect(referenceParts.machine.digest(state.machine)).toBe(
        referenceParts.machine.digest(finalState(result, 'S1').machine),
      );
    }
  });

  test('catches up a lagging follower with InstallSnapshot, then AppendEntries', async () => {
    const result = await run(
      { snapshots },
      {
        servers: 3,
        script: [
          ...electS1,
          { do: 'crash', node: 'S3' },
          ...putRequests(1, 9),
          { do: 'wait', ms: 100 },
          { do: 'restart', node: 'S3' },
          { do: 'wait', ms: 300 },
          ...putRequests(10, 10),
          { do: 'wait', ms: 200 },
        ],
      },
    );
    const receivedTypes = stepsOf(result, 'S3').flatMap(({ event }) =>
      event.kind === 'message' ? [event.message.type] : [],
    );
    expect(receivedTypes).toContain('InstallSnapshot');
    expect(offsetLog.lastIndex(finalState(result, 'S3'))).toBe(10);
    expect(finalState(result, 'S3').lastApplied).toBe(10);
  });

  test('restarts from the snapshot and does not modify it when applying later entries', async () => {
    const restartScript: Scenario['script'] = [
      ...electS1,
      ...putRequests(1, 5),
      { do: 'wait', ms: 200 },
      { do: 'crash', node: 'S2' },
      { do: 'restart', node: 'S2' },
      ...putRequests(6, 7),
      { do: 'wait', ms: 200 },
    ];
    const result = await run({ snapshots }, { servers: 3, script: restartScript });
    const restarted = stepsOf(result, 'S2').findLast(({ event }) => event.kind === 'start')
      ?.after as unknown as RaftState;
    expect(restarted.snapshot?.lastIncludedIndex).toBeGreaterThanOrEqual(THRESHOLD);
    expect([restarted.commitIndex, restarted.lastApplied]).toEqual([
      restarted.snapshot?.lastIncludedIndex,
      restarted.snapshot?.lastIncludedIndex,
    ]);
    expect(finalState(result, 'S2').lastApplied).toBe(7);
    // The state machine has advanced, but the snapshot must not have changed.
    expect(finalState(result, 'S2').snapshot).toEqual(restarted.snapshot);
    expect((await run({ snapshots }, { servers: 3, script: restartScript }, 1, true)).trace.hash()).toBe(
      result.trace.hash(),
    );
  });

  test('keeps the invariants under random faults', async () => {
    for (let seed = 1; seed <= 8; seed++) {
      await run(
        { snapshots },
        {
          servers: 3,
          manualTimers: [],
          network: { loss: 0.05, duplication: 0.05, late: 0.05 },
          faults: { kinds: ['crash', 'isolate', 'pause', 'slow-disk'], episodes: 4, forMs: 1500 },
          workload: { everyMs: 40, command: (count) => put(`k${count}`) },
        },
        seed,
      );
    }
  });
});
