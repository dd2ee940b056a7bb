import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import * as pushing from '../../../../solutions/task-07-apply-channel/accepted/callback-push.ts';
import { bindTo } from '../../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../../testing/harness/reference-parts.ts';
import { EXCHANGE } from '../../cluster/exchange.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import type { RequestVote, RequestVoteReply } from '../../../protocols/raft/messages.ts';
import type { RaftContext } from '../../../protocols/raft/parts.ts';
import type { RaftState } from '../../../protocols/raft/state.ts';
import type { LoadedModule } from '../../protocol/kit.ts';
import type { SuiteBinding } from '../binding.ts';
import type { Holder } from '../holder.ts';
import type { Cause } from '../outcome.ts';
import { lookup, type Row } from '../row.ts';
import type { Deed } from './deed.ts';
import { findCause } from './find-cause.ts';
import type { Again } from './trials.ts';

const file = fileURLToPath(import.meta.url);
const rule = { id: 'COMMIT', name: 'Commitment', source: 'Raft §5.3' };
const { commitment, election } = referenceParts;
const put = (key: string): object => ({ command: { op: 'put', key, value: key } });
const electionBinding: Partial<SuiteBinding> = {
  task: 'task-05-election-restriction',
  part: 'election',
  exports: ['isUpToDate', 'onRequestVote', 'startElection', 'onVoteReply'],
};

const stormy: Scenario = {
  name: 'crashes and isolation',
  servers: 3,
  faults: { kinds: ['isolate', 'crash'], episodes: 4, forMs: 2000 },
  workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
  settleWithinMs: 3000,
};

async function causeInRun(module: LoadedModule, binding: Partial<SuiteBinding> = {}): Promise<Cause | undefined> {
  const bound = bindTo(() => module, file, binding);
  const { verdict, failure } = await bound.runTest(() =>
    bound.simulate({ scenario: stormy, checkers: ['ES', 'LC', 'SMS', 'DUR'], seeds: 40 }),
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

test('of two functions, the one that the reference has to answer for is named, with what it did and should', async () => {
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

/** Each call only says whether the code itself has answered, or the reference. */
const holder = {
  callPure: (_instance, { call, trial }) => ({
    result: trial?.call === undefined && (trial?.own?.includes(call) ?? true),
    output: [],
    calls: [{ function: call }],
  }),
} as Partial<Holder> as Holder;

test('nobody is taken for a caller of those who only had no turn, since an error came first', async () => {
  // Three functions that each read only notes of their own kind. The first one also returns something wrong.
  const again: Again = async (trying) => {
    const deeds: Deed[] = [];
    let isFirstOwn: unknown;
    for (const call of ['begin', 'count', 'end']) {
      const { result: isOwn } = await trying.callPure(0, { call, args: [], made: [] });
      isFirstOwn ??= isOwn;
      if (isOwn !== isFirstOwn) return { deeds, failure: `an error of ${call}`, isError: true };
      deeds.push({
        event: call,
        function: call,
        before: {},
        after: {},
        departures: [],
        result: call === 'begin' && isOwn ? 'wrong' : 'right',
      });
    }
    return { deeds, ...(isFirstOwn === true && { failure: 'wrong' }) };
  };
  expect((await findCause(holder, again))?.cause).toMatchObject({
    function: 'begin',
    did: 'returns wrong',
    should: 'returns right',
  });
});

test('who is only misunderstood by the reference does no wrong', async () => {
  const again: Again = async (trying) => {
    const isOwn: Record<string, boolean> = {};
    for (const call of ['ask', 'hear', 'answer'])
      isOwn[call] = (await trying.callPure(0, { call, args: [], made: [] })).result === true;
    const { ask, hear, answer } = isOwn;
    // It asks in words of its own that only its own function hears; and the answer is wrong.
    if (hear && !ask) return { deeds: [], failure: 'an error' };
    return ask && (!hear || answer) ? { deeds: [], failure: 'no answer' } : { deeds: [] };
  };
  expect((await findCause(holder, again))?.cause.function).toBe('answer');
});

test('of two that fail only together, neither is blamed where all goes right only because the reference does nothing there', async () => {
  const runWith =
    (doneInstead: object): Again =>
    async (trying) => {
      const isOwn: Record<string, boolean> = {};
      for (const call of ['note', 'act'])
        isOwn[call] = (await trying.callPure(0, { call, args: [], made: [] })).result === true;
      // `act` can act only on notes that it can read.
      const fails = isOwn.note && isOwn.act;
      const deed: Deed = {
        event: 'act',
        before: { role: 'follower' },
        after: fails ? { role: 'leader' } : { role: 'follower', ...doneInstead },
        departures: [],
      };
      return { deeds: [deed], ...(fails && { failure: 'two leaders', breaksInvariant: true }) };
    };
  expect(await findCause(holder, runWith({}))).toBeUndefined();
  expect((await findCause(holder, runWith({ role: 'candidate' })))?.cause).toMatchObject({
    function: 'act',
    did: 'role becomes leader',
    should: 'role becomes candidate',
  });
});

const runWhere =
  (fails: (isOwn: Record<string, boolean>) => unknown): Again =>
  async (trying) => {
    const isOwn: Record<string, boolean> = {};
    for (const call of ['retry', 'serve'])
      isOwn[call] = (await trying.callPure(0, { call, args: [], made: [] })).result === true;
    return { deeds: [], ...(Boolean(fails(isOwn)) && { failure: 'twice' }) };
  };

/** The server asks for what the reference doesn't: so in the shortened run, nobody notices that the client never repeats itself. */
const short = runWhere(({ retry, serve }) => retry && serve);

test('of two that fail only together, one may fail alone in another run', async () => {
  expect(await findCause(holder, short)).toBeUndefined();
  expect((await findCause(holder, short, { elsewhere: [short, runWhere(({ retry }) => retry)] }))?.cause).toEqual({
    function: 'retry',
    isAlone: true,
  });
  // Where the reference fares no better, the run tells nothing.
  expect(await findCause(holder, short, { elsewhere: [runWhere(() => true)] })).toBeUndefined();
});

test('but not where it only fails to understand the reference', async () => {
  // Among its own kind it does no harm there.
  expect(
    await findCause(holder, short, { elsewhere: [runWhere(({ retry, serve }) => retry && !serve)] }),
  ).toBeUndefined();
  // The code fails there without it, too.
  expect(
    await findCause(holder, short, { elsewhere: [runWhere(({ retry, serve }) => retry || serve)] }),
  ).toBeUndefined();
});

test('who sets a timer isn’t blamed for what its handler does, which the reference doesn’t have', async () => {
  const runOf =
    (isWrongByTimer: boolean): Again =>
    async (trying) => {
      const { result: isOwn } = await trying.callPure(0, { call: 'commit', args: [], made: [] });
      // It sets a timer, and the reference sets none.
      if (isOwn === true || !isWrongByTimer) await trying.callPure(0, { call: 'onTimer', args: [], made: [] });
      return { deeds: [], ...(isOwn === true && { failure: 'applied twice' }) };
    };
  const withTimers = {
    callPure: async (instance, pure) => ({
      ...(await holder.callPure(instance, pure)),
      calls: [{ function: pure.call, ...(pure.call === 'onTimer' && { isOwn: true }) }],
    }),
  } as Partial<Holder> as Holder;
  expect(await findCause(withTimers, runOf(true))).toBeUndefined();
  expect((await findCause(withTimers, runOf(false)))?.cause.function).toBe('commit');
});

test('who keeps sessions isn’t blamed for what onRequest makes of them, which the reference doesn’t have', async () => {
  // It takes every later request of a client for the one that it knows.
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
    bound.simulate({ scenario: { ...stormy, workload }, checkers: ['ANSWER'], seeds: 5 }),
  );
  expect(verdict).toBe('fail');
  expect(failure?.cause).toBeUndefined();
});

test('in a run, the call is named by server and moment, in the words of the contract', async () => {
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

/** Two functions of one file that call each other by name, as in a learner's. */
function compiled(own: {
  quorumMatch: (view: object) => unknown;
  nextCommitIndex: (view: object, quorumMatch: (view: object) => unknown) => number;
}): LoadedModule {
  let { quorumMatch } = own;
  let nextCommitIndex = (view: object): number => own.nextCommitIndex(view, quorumMatch);
  const module = {
    quorumMatch,
    nextCommitIndex,
    [EXCHANGE]: (by: <Value>(value: Value, name: string) => Value) => {
      quorumMatch = by(quorumMatch, 'quorumMatch');
      nextCommitIndex = by(nextCommitIndex, 'nextCommitIndex');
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

test('of two that fail only together, it is the one that the other calls', async () => {
  const module = compiled({
    quorumMatch: () => 5,
    nextCommitIndex: (given, quorumMatch) => quorumMatch(given) as number,
  });
  const cause = await causeInRow(module, holdsFour);
  expect([cause?.function, cause?.isAlone]).toEqual(['quorumMatch', undefined]);
});

test('also where it goes wrong each time, so that no single call makes the difference', async () => {
  const twice = compiled({
    quorumMatch: () => 5,
    nextCommitIndex: (given, quorumMatch) => Math.max(...[1, 2].map(() => quorumMatch(given) as number)),
  });
  expect((await causeInRow(twice, holdsFour))?.function).toBe('quorumMatch');
});

test('but it is the caller where the other does no wrong, and only has a language that the reference doesn’t speak', async () => {
  const quorumMatch = (given: { inWords?: true }): unknown => (given.inWords ? { index: 4 } : 4);
  const nextCommitIndex = (given: object, match: (given: object) => unknown): number => {
    const { index } = match({ ...given, inWords: true }) as { index?: number };
    if (index === undefined) throw new Error('no words');
    return index + 1;
  };
  expect(await causeInRow(compiled({ quorumMatch, nextCommitIndex }), holdsFour)).toMatchObject({
    function: 'nextCommitIndex',
    did: 'returns 5',
    should: 'returns 4',
  });
});

test('who spoils a row in another way, and only for want of a note that the reference doesn’t write, isn’t blamed', async () => {
  const noting = {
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
  expect(await causeInRow(noting, row, electionBinding)).toMatchObject({ function: 'startElection', isAlone: true });
});

test('of a call that waits, the order is told', async () => {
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

test('in a test that is built of answers, nobody is known to fail alone: the answers may be wrong', async () => {
  const bound = bindTo(() => ({ ...commitment, quorumMatch: () => 5 }), file);
  const causeBehind = async (isBuilt: boolean): Promise<Cause | undefined> => {
    const { failure } = await bound.runTest(async () => {
      if (isBuilt) await bound.results({ rule, calls: [{ call: 'quorumMatch', with: view }] });
      await bound.table({ rule, rows: [{ ...holdsFour, calls: [{ call: 'quorumMatch', with: view }] }] });
    });
    return failure?.cause;
  };
  expect([await causeBehind(false), await causeBehind(true)].map((cause) => [cause?.function, cause?.isAlone])).toEqual(
    [
      ['quorumMatch', true],
      ['quorumMatch', undefined],
    ],
  );
});

test('a pure function deep in the run is found as well', async () => {
  const cause = await causeInRun({
    ...commitment,
    nextCommitIndex: (view: { commitIndex: number; lastDurableSelf: number }) =>
      Math.max(view.commitIndex, view.lastDurableSelf),
  });
  expect(cause?.function).toBe('nextCommitIndex');
});

test('an error is the call’s that could not go on', async () => {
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

test('how a test ended is said before its cause is looked for', async () => {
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
