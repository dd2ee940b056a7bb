import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import * as pushing from '../../../solutions/task-07-apply-channel/accepted/callback-push.ts';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import { REPLACE_FUNCTIONS_HOOK } from '../../harness/cluster/wrap-functions.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import type { RequestVote, RequestVoteReply } from '../../protocols/raft/messages.ts';
import type { RaftContext } from '../../protocols/raft/parts.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { Cause } from '../findings.ts';
import { lookup, type Row } from '../../harness/suite/row.ts';
import type { StepRecord } from './step-record.ts';
import { findCause } from './find-cause.ts';
import type { Reproducer } from './trials.ts';

const file = fileURLToPath(import.meta.url);
const rule = { id: 'COMMIT', name: 'Commitment', source: 'Raft §5.3' };
const { commitment, election } = referenceParts;
const put = (key: string): object => ({ command: { op: 'put', key, value: key } });
const electionBinding: Partial<SuiteBinding> = {
  task: 'task-05-election-restriction',
  part: 'election',
  exports: ['isUpToDate', 'onRequestVote', 'startElection', 'onVoteReply'],
};

const faultyScenario: Scenario = {
  name: 'crashes and isolation',
  servers: 3,
  faults: { kinds: ['isolate', 'crash'], episodes: 4, forMs: 2000 },
  workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
  settleWithinMs: 3000,
};

async function causeInRun(module: LoadedModule, binding: Partial<SuiteBinding> = {}): Promise<Cause | undefined> {
  const bound = bindTo(() => module, file, binding);
  const { verdict, failure } = await bound.runTest(() =>
    bound.simulate({ scenario: faultyScenario, checkers: ['ES', 'LC', 'SMS', 'DUR'], seeds: 40 }),
  );
  expect(verdict).toBe('fail');
  return failure?.cause;
}

async function causeInRow(
  module: LoadedModule,
  row: Row,
  binding: Partial<SuiteBinding> = {},
): Promise<Cause | undefined> {
  const bound = bindTo(() => module, file, binding);
  const { verdict, failure } = await bound.runTest(() => bound.table({ rule, rows: [row] }));
  expect(verdict).not.toBe('pass');
  return failure?.cause;
}

test('names the faulty function, with its actual and expected behaviour', async () => {
  const view = {
    self: 'S1',
    voters: ['S1', 'S2', 'S3'],
    matchIndex: { S2: 4, S3: 0 },
    lastDurableSelf: 5,
    commitIndex: 1,
    currentTerm: 2,
  };
  const row: Row = {
    name: 'two of three hold entry 4',
    calls: [{ call: 'quorumMatch', with: view }],
    returns: 4,
    because: 'Two of three are a majority.',
  };
  const cause = await causeInRow({ ...commitment, quorumMatch: () => 5 }, row);
  expect(cause).toMatchObject({ function: 'quorumMatch', isAlone: true, did: 'returns 5', should: 'returns 4' });
});

/** A fake host whose calls return true if the submission handles them, and false if the reference does. */
const host = {
  callPure: (_instance, { call, trial }) => ({
    result: trial?.call === undefined && (trial?.own?.includes(call) ?? true),
    output: [],
    calls: [{ function: call }],
  }),
} as Partial<CodeHost> as CodeHost;

test('does not infer a caller from calls that an earlier error prevented', async () => {
  // The three functions share a private data format. The first also returns a wrong result.
  const reproduce: Reproducer = async (trialHost) => {
    const steps: StepRecord[] = [];
    let isFirstOwn: unknown;
    for (const call of ['begin', 'count', 'end']) {
      const { result: isOwn } = await trialHost.callPure(0, { call, args: [], made: [] });
      isFirstOwn ??= isOwn;
      if (isOwn !== isFirstOwn) return { steps, failure: `an error of ${call}`, isError: true };
      steps.push({
        event: call,
        function: call,
        before: {},
        after: {},
        departures: [],
        result: call === 'begin' && isOwn ? 'wrong' : 'right',
      });
    }
    return { steps, ...(isFirstOwn === true && { failure: 'wrong' }) };
  };
  expect((await findCause(host, reproduce))?.cause).toMatchObject({
    function: 'begin',
    did: 'returns wrong',
    should: 'returns right',
  });
});

test('does not blame a function that is merely incompatible with the reference', async () => {
  const reproduce: Reproducer = async (trialHost) => {
    const isOwn: Record<string, boolean> = {};
    for (const call of ['ask', 'hear', 'answer'])
      isOwn[call] = (await trialHost.callPure(0, { call, args: [], made: [] })).result === true;
    const { ask, hear, answer } = isOwn;
    // Only the submission's `hear` understands the format that its `ask` uses. The bug is in `answer`.
    if (hear && !ask) return { steps: [], failure: 'an error' };
    return ask && (!hear || answer) ? { steps: [], failure: 'no answer' } : { steps: [] };
  };
  expect((await findCause(host, reproduce))?.cause.function).toBe('answer');
});

test('blames neither of two jointly failing functions if the reference passes only by doing nothing', async () => {
  const runWith =
    (doneInstead: object): Reproducer =>
    async (trialHost) => {
      const isOwn: Record<string, boolean> = {};
      for (const call of ['note', 'act'])
        isOwn[call] = (await trialHost.callPure(0, { call, args: [], made: [] })).result === true;
      // `act` needs the private data that the submission's `note` writes.
      const fails = isOwn.note && isOwn.act;
      const step: StepRecord = {
        event: 'act',
        before: { role: 'follower' },
        after: fails ? { role: 'leader' } : { role: 'follower', ...doneInstead },
        departures: [],
      };
      return { steps: [step], ...(fails && { failure: 'two leaders', breaksInvariant: true }) };
    };
  expect(await findCause(host, runWith({}))).toBeUndefined();
  expect((await findCause(host, runWith({ role: 'candidate' })))?.cause).toMatchObject({
    function: 'act',
    did: 'role becomes leader',
    should: 'role becomes candidate',
  });
});

test.each<[string, readonly StepRecord[], readonly number[]]>([
  ['only the last four calls of a whole test', [], [6, 5, 4, 3]],
  [
    'earlier calls too in a row or run',
    [{ event: 'count', before: {}, after: {}, departures: [] }],
    [6, 5, 4, 3, 2, 1],
  ],
])('tries %s', async (_, steps, expected) => {
  const replacedAlone = new Set<number>();
  // Every call is wrong, so replacing a single one never ends the search.
  await findCause(host, async (trialHost) => {
    const replaced: number[] = [];
    for (let call = 1; call <= 6; call++) {
      const { result: isOwn } = await trialHost.callPure(0, { call: 'count', args: [], made: [] });
      if (isOwn !== true) replaced.push(call);
    }
    if (replaced.length === 1) replacedAlone.add(replaced[0] as number);
    return { steps, ...(replaced.length < 6 && { failure: 'wrong' }) };
  });
  expect([...replacedAlone]).toEqual(expected);
});

const runWhere =
  (fails: (isOwn: Record<string, boolean>) => unknown): Reproducer =>
  async (trialHost) => {
    const isOwn: Record<string, boolean> = {};
    for (const call of ['retry', 'serve'])
      isOwn[call] = (await trialHost.callPure(0, { call, args: [], made: [] })).result === true;
    return { steps: [], ...(Boolean(fails(isOwn)) && { failure: 'twice' }) };
  };

/** A shrunk run in which the bug in `retry` shows only together with the submission's `serve`. */
const shrunkRun = runWhere(({ retry, serve }) => retry && serve);

test('uses other runs to separate two functions that fail only together', async () => {
  expect(await findCause(host, shrunkRun)).toBeUndefined();
  expect((await findCause(host, shrunkRun, { otherRuns: [shrunkRun, runWhere(({ retry }) => retry)] }))?.cause).toEqual(
    {
      function: 'retry',
      isAlone: true,
      call: { number: 1, nth: 1 },
    },
  );
  // A run in which the reference also fails is no evidence.
  expect(await findCause(host, shrunkRun, { otherRuns: [runWhere(() => true)] })).toBeUndefined();
});

test('ignores other runs that only show an incompatibility with the reference', async () => {
  // This run passes when both functions are the submission's.
  expect(
    await findCause(host, shrunkRun, { otherRuns: [runWhere(({ retry, serve }) => retry && !serve)] }),
  ).toBeUndefined();
  // This run also fails without the submission's `retry`.
  expect(
    await findCause(host, shrunkRun, { otherRuns: [runWhere(({ retry, serve }) => retry || serve)] }),
  ).toBeUndefined();
});

test('does not blame a function that sets a timer whose handler the reference lacks', async () => {
  const runOf =
    (isWrongByTimer: boolean): Reproducer =>
    async (trialHost) => {
      const { result: isOwn } = await trialHost.callPure(0, { call: 'commit', args: [], made: [] });
      // With `isWrongByTimer`, only the submission sets the timer.
      if (isOwn === true || !isWrongByTimer) await trialHost.callPure(0, { call: 'onTimer', args: [], made: [] });
      return { steps: [], ...(isOwn === true && { failure: 'applied twice' }) };
    };
  const withTimers = {
    callPure: async (instance, pure) => ({
      ...(await host.callPure(instance, pure)),
      calls: [{ function: pure.call, ...(pure.call === 'onTimer' && { isOwn: true }) }],
    }),
  } as Partial<CodeHost> as CodeHost;
  expect(await findCause(withTimers, runOf(true))).toBeUndefined();
  expect((await findCause(withTimers, runOf(false)))?.cause.function).toBe('commit');
});

test('does not blame the session bookkeeping for a bug in onRequest, which the reference lacks', async () => {
  // The bug: every later request of a client is treated as a duplicate of its first.
  const onRequest: typeof pushing.onRequest = (state, { command }) =>
    pushing.onRequest(state, { command: { ...command, seq: 1 } });
  const bound = bindTo(() => ({ ...pushing, onRequest }), file, {
    task: 'task-07-apply-channel',
    part: 'channel',
    exports: ['onCommitAdvanced', 'onSteppedDown'],
  });
  const workload = {
    everyMs: 100,
    command: (seq: number) => ({ command: { op: 'put', key: 'k', value: seq, clientId: 'c1', seq } }),
  };
  const { verdict, failure } = await bound.runTest(() =>
    bound.simulate({ scenario: { ...faultyScenario, workload }, checkers: ['ANSWER'], seeds: 5 }),
  );
  expect(verdict).toBe('fail');
  expect(failure?.cause).toBeUndefined();
});

test('identifies a call in a simulation by its node, event and contract fields', async () => {
  const forgetful = {
    ...election,
    onRequestVote: (state: RaftState, message: RequestVote, ctx: RaftContext) => {
      const reply = election.onRequestVote(state, message, ctx);
      state.votedFor = null;
      return reply;
    },
  };
  const cause = await causeInRun(forgetful, electionBinding);
  expect(cause).toMatchObject({ function: 'onRequestVote', node: expect.stringMatching(/^S\d$/) as string });
  expect(cause?.event).toMatch(/RequestVote|vote/i);
  expect([cause?.did, cause?.should]).toEqual([
    expect.stringContaining('votedFor'),
    expect.stringContaining('votedFor'),
  ]);
});

/** Mimics a compiled submission in which one exported function calls the other by name. */
function fakeCompiledModule(own: {
  quorumMatch: (view: object) => unknown;
  nextCommitIndex: (view: object, quorumMatch: (view: object) => unknown) => number;
}): LoadedModule {
  let { quorumMatch } = own;
  let nextCommitIndex = (view: object): number => own.nextCommitIndex(view, quorumMatch);
  const module = {
    quorumMatch,
    nextCommitIndex,
    [REPLACE_FUNCTIONS_HOOK]: (replace: <Value>(value: Value, name: string) => Value) => {
      quorumMatch = replace(quorumMatch, 'quorumMatch');
      nextCommitIndex = replace(nextCommitIndex, 'nextCommitIndex');
      Object.assign(module, { quorumMatch, nextCommitIndex });
    },
  };
  return module;
}

const view = {
  self: 'S1',
  voters: ['S1', 'S2', 'S3'],
  matchIndex: { S2: 4, S3: 0 },
  lastDurableSelf: 5,
  commitIndex: 1,
  currentTerm: 0,
  termAt: lookup([0, 0, 0, 0, 0, 0]),
};
const holdsFour: Row = {
  name: 'two of three hold entry 4',
  calls: [{ call: 'nextCommitIndex', with: view }],
  returns: 4,
  because: 'Two of three are a majority.',
};

test('blames the callee when two functions fail only together', async () => {
  const module = fakeCompiledModule({
    quorumMatch: () => 5,
    nextCommitIndex: (input, quorumMatch) => quorumMatch(input) as number,
  });
  const cause = await causeInRow(module, holdsFour);
  expect([cause?.function, cause?.isAlone]).toEqual(['quorumMatch', undefined]);
});

test('blames the callee when it is wrong in every call, so that no single call is decisive', async () => {
  const twice = fakeCompiledModule({
    quorumMatch: () => 5,
    nextCommitIndex: (input, quorumMatch) => Math.max(...[1, 2].map(() => quorumMatch(input) as number)),
  });
  expect((await causeInRow(twice, holdsFour))?.function).toBe('quorumMatch');
});

test('blames the caller when the callee is correct but uses a format that the reference lacks', async () => {
  const quorumMatch = (input: { inWords?: true }): unknown => (input.inWords ? { index: 4 } : 4);
  const nextCommitIndex = (input: object, match: (input: object) => unknown): number => {
    const { index } = match({ ...input, inWords: true }) as { index?: number };
    if (index === undefined) throw new Error('no words');
    return index + 1;
  };
  expect(await causeInRow(fakeCompiledModule({ quorumMatch, nextCommitIndex }), holdsFour)).toMatchObject({
    function: 'nextCommitIndex',
    did: 'returns 5',
    should: 'returns 4',
  });
});

test('does not blame a function that fails differently because the reference omits its private data', async () => {
  const withPrivateData = {
    ...election,
    startElection: (state: RaftState, ctx: RaftContext) => {
      state.own['standsIn'] = state.currentTerm + 1;
      const begun = election.startElection(state, ctx);
      state.commitIndex = 7;
      return begun;
    },
    onVoteReply: (state: RaftState) => {
      if (state.own['standsIn'] === state.currentTerm) state.role = 'leader';
    },
  };
  const vote = {
    from: 'S2',
    request: { type: 'RequestVote', term: 3, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 },
    reply: { term: 3, voteGranted: true },
  };
  const calls = [{ call: 'startElection' }, { call: 'onVoteReply', with: vote }];
  const row: Row = {
    name: 'a win',
    servers: ['S1', 'S2', 'S3'],
    state: { currentTerm: 2 },
    calls,
    leaves: { commitIndex: 0, role: 'leader' },
    because: 'An election commits nothing.',
  };
  expect(await causeInRow(withPrivateData, row, electionBinding)).toMatchObject({
    function: 'startElection',
    isAlone: true,
  });
});

test('numbers the call that the trial replaced, and not the later one that fails the row', async () => {
  const forgetful = {
    ...election,
    onRequestVote: (state: RaftState, message: RequestVote, ctx: RaftContext) => {
      const reply = election.onRequestVote(state, message, ctx);
      if (message.candidateId === 'S2') state.votedFor = null;
      return reply;
    },
  };
  const requestOf = (candidateId: string, term: number) => ({
    call: 'onRequestVote',
    with: { type: 'RequestVote', term, candidateId, lastLogIndex: 0, lastLogTerm: 0 },
  });
  const row: Row = {
    name: 'two candidates of one term',
    state: { currentTerm: 2 },
    calls: [requestOf('S3', 1), requestOf('S2', 3), requestOf('S3', 3)],
    returns: { term: 3, voteGranted: false },
    because: 'A server votes once per term.',
  };
  const cause = await causeInRow(forgetful, row, electionBinding);
  expect(cause).toMatchObject({ function: 'onRequestVote', call: { number: 2, nth: 1 } });
});

test('reports the order of actions in a call that awaits', async () => {
  const late = {
    ...election,
    onRequestVote: async (state: RaftState, message: RequestVote, ctx: RaftContext) => {
      const reply = election.onRequestVote({ ...state }, message, ctx) as RequestVoteReply;
      await ctx.persist();
      if (reply.voteGranted) Object.assign(state, { currentTerm: message.term, votedFor: message.candidateId });
      return reply;
    },
  };
  const cause = await causeInRun(late, electionBinding);
  expect(cause?.function).toBe('onRequestVote');
  expect(cause?.order?.map(({ did }) => did)).toEqual(
    expect.arrayContaining(['begins a write to disk', 'waits', expect.stringMatching(/^votedFor becomes S/)]),
  );
});

test("omits isAlone when the test is built from the submission's own results", async () => {
  const bound = bindTo(() => ({ ...commitment, quorumMatch: () => 5 }), file);
  const causeFor = async (usesResults: boolean): Promise<Cause | undefined> => {
    const { failure } = await bound.runTest(async () => {
      if (usesResults) await bound.results({ rule, calls: [{ call: 'quorumMatch', with: view }] });
      await bound.table({ rule, rows: [{ ...holdsFour, calls: [{ call: 'quorumMatch', with: view }] }] });
    });
    return failure?.cause;
  };
  expect([await causeFor(false), await causeFor(true)].map((cause) => [cause?.function, cause?.isAlone])).toEqual([
    ['quorumMatch', true],
    ['quorumMatch', undefined],
  ]);
});

test('finds a faulty pure function in a simulation', async () => {
  const cause = await causeInRun({
    ...commitment,
    nextCommitIndex: (view: { commitIndex: number; lastDurableSelf: number }) =>
      Math.max(view.commitIndex, view.lastDurableSelf),
  });
  expect(cause?.function).toBe('nextCommitIndex');
});

test('blames the call that threw', async () => {
  const row: Row = {
    name: 'a vote',
    state: { currentTerm: 2 },
    calls: [
      {
        call: 'onRequestVote',
        with: { type: 'RequestVote', term: 3, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 },
      },
    ],
    because: 'It must.',
  };
  const cause = await causeInRow(
    {
      ...election,
      onRequestVote: () => {
        throw new Error('oh');
      },
    },
    row,
    electionBinding,
  );
  expect(cause?.function).toBe('onRequestVote');
});

test('emits the verdict before searching for the cause', async () => {
  const bound = bindTo(() => ({ ...commitment, quorumMatch: () => 5 }), file);
  const view = { self: 'S1', voters: ['S1'], matchIndex: {}, lastDurableSelf: 3 };
  const rowOf = (returns: number): Row => ({
    name: 'alone',
    calls: [{ call: 'quorumMatch', with: view }],
    returns,
    because: 'One of one is a majority.',
  });
  const endings = async (returns: number): Promise<readonly string[]> => {
    const from = bound.lines.length;
    await bound.runTest(() => bound.table({ rule, rows: [rowOf(returns)] }));
    return bound.lines.slice(from).flatMap(({ kind }) => (kind.startsWith('end') ? [kind] : []));
  };
  expect([await endings(3), await endings(5)]).toEqual([['ended', 'end'], ['end']]);
});
