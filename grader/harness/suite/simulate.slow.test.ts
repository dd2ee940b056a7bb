import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { logLines } from '../../explain/transcript/event-log.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import type { ScriptStep, Scenario } from '../cluster/scenario.ts';
import type {
  CommitmentPart,
  CommitView,
  ElectionPart,
  FollowerPart,
  RaftContext,
} from '../../protocols/raft/parts.ts';
import type { RequestVote } from '../../protocols/raft/messages.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import type { LoadedModule } from '../protocol/node-factory.ts';
import type { SuiteBinding } from './binding.ts';
import { diagramOf } from '../../learning/report/diagram/diagram-of.ts';
import { raftRules } from '../../protocols/raft/rules.ts';
import type { Simulated } from './verbs/simulate.ts';

const file = fileURLToPath(import.meta.url);
const { commitment, election, follower } = referenceParts;
const put = (key: string): object => ({ command: { op: 'put', key, value: key } });

const faultFree: Scenario = {
  name: 'three servers in peace',
  servers: 3,
  faults: { kinds: ['crash'], episodes: 0, forMs: 600 },
  workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
  settleWithinMs: 3000,
};

function run(
  make: () => LoadedModule,
  binding: Partial<SuiteBinding> = {},
  simulated: Partial<Simulated> = {},
): Promise<HiddenTestResult> {
  const bound = bindTo(make, file, binding);
  return bound.runTest(() =>
    bound.simulate({
      scenario: faultFree,
      checkers: ['ES', 'LC', 'SMS', 'DUR', 'COMMIT-MONO'],
      seeds: 2,
      ...simulated,
    }),
  );
}

const withCommitment =
  (change: Partial<CommitmentPart>): (() => LoadedModule) =>
  () => ({ ...commitment, ...change });
const electionBinding: Partial<SuiteBinding> = {
  task: 'task-05-election-restriction',
  part: 'election',
  exports: ['isUpToDate', 'onRequestVote', 'startElection', 'onVoteReply'],
};
const withElection =
  (change: Partial<ElectionPart>): (() => LoadedModule) =>
  () => ({ ...election, ...change });

describe('simulate', () => {
  test('passes the reference and reports run and event counts', async () => {
    const ended = await run(withCommitment({}));
    expect(ended).toMatchObject({ verdict: 'pass', failure: undefined, runs: 2 });
    expect(ended.events).toBeGreaterThan(100);
  });

  test('reports the violated rule, seed, step and schedule', async () => {
    // Commits everything in the leader's log, although Raft §5.3 requires a majority.
    const buggy = withCommitment({ nextCommitIndex: (view) => Math.max(view.commitIndex, view.lastDurableSelf) });
    const scenario: Scenario = {
      ...faultFree,
      tags: ['isolation'],
      faults: { kinds: ['isolate', 'crash'], episodes: 4, forMs: 2000 },
    };
    const { verdict, failure } = await run(buggy, {}, { scenario, seeds: 30 });
    expect(verdict).toBe('fail');
    expect(['LC', 'SMS']).toContain(failure?.rule?.id);
    expect(failure?.summary).toContain(`event ${failure?.event}: S`);
    expect(failure).toMatchObject({ during: faultFree.name, servers: 3, tags: ['isolation'] });
    expect(logLines(failure?.eventLog).length).toBeGreaterThan(5);
    expect(failure?.event).toBe(failure?.events);

    // The seed alone reproduces the failure.
    const again = await run(buggy, { options: { seeds: 1, firstSeed: failure?.seed ?? 0 } }, { scenario });
    expect(again.failure).toEqual(failure);
  });

  test('reports a malformed state', async () => {
    const malformed = () => ({ onAppendEntries: (state: { log?: unknown }) => void (state.log = null) });
    const { verdict, failure } = await run(
      malformed,
      { task: 'task-02-log-matching', part: 'follower', exports: ['onAppendEntries'] },
      { checkers: ['LM'] },
    );
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-SHAPE']);
    expect(logLines(failure?.eventLog).join('\n')).toContain('log null');
  });

  test('reports a cluster that makes no progress', async () => {
    const { verdict, failure } = await run(withCommitment({ nextCommitIndex: ({ commitIndex }) => commitIndex }));
    expect([verdict, failure?.rule?.id]).toEqual(['fail', 'LIVE']);
    expect(failure?.summary).toMatch(
      /has commitIndex 0, although its log and the log of the leader S\d both end at entry \d+/,
    );
    // The run stays long, so the diagram shows only its tail.
    expect(failure && diagramOf(failure)?.rows[0]?.label).toMatch(/^after \d+ events$/);
  });

  test('uses the seed count and first seed from the options', async () => {
    const bound = bindTo(withCommitment({}), file, { options: { seeds: 3, firstSeed: 40 } });
    const ended = await bound.runTest(() => bound.simulate({ scenario: faultFree, checkers: [], seeds: 1 }));
    expect(ended.runs).toBe(3);
    expect(bound.lines.filter(({ kind }) => kind === 'alive')).toEqual(
      [1, 2, 3].map((done) => ({ kind: 'alive', test: 'the test', done, of: 3 })),
    );
  });
});

describe('a scenario whose assumption holds for only some seeds', () => {
  const scenario: Scenario = {
    ...faultFree,
    script: [
      { do: 'wait', ms: 900 },
      {
        do: 'expect',
        all: [{ node: 'S1', field: 'role', is: 'leader' }],
        otherwise: 'S1 was to lead by now',
        rule: raftRules.commitment,
      },
    ],
  };

  test('passes correct code, replacing and listing the invalid seeds', async () => {
    const bound = bindTo(withCommitment({}), file);
    const ended = await bound.runTest(() => bound.simulate({ scenario, checkers: ['ES', 'LC'], seeds: 4 }));
    expect(ended).toMatchObject({ verdict: 'pass', runs: 4 });
    const end = bound.lines.at(-1);
    const faults = end?.kind === 'end' ? (end.suiteFaults ?? []) : [];
    expect(faults.length).toBeGreaterThan(0);
    expect(faults[0]).toMatchObject({
      during: faultFree.name,
      summary: expect.stringContaining('S1 was to lead by now') as string,
    });
    expect(new Set(faults.map(({ seed }) => seed)).size).toBe(faults.length);
  });

  test('fails the submission if the test is built from its results', async () => {
    const bound = bindTo(withCommitment({}), file);
    const view = { self: 'S1', voters: ['S1'], matchIndex: {}, lastDurableSelf: 1 };
    const { verdict } = await bound.runTest(async () => {
      await bound.results({ rule: raftRules.commitment, calls: [{ call: 'quorumMatch', with: view }] });
      await bound.simulate({ scenario, checkers: [], seeds: 4 });
    });
    expect(verdict).toBe('fail');
  });

  test('still detects a bug in the submission', async () => {
    const buggy = withCommitment({ nextCommitIndex: ({ commitIndex }) => commitIndex });
    expect((await run(buggy, {}, { scenario })).failure?.rule?.id).toBe('LIVE');
  });
});

describe('hidden state detection', () => {
  test('reports a module variable shared between servers', async () => {
    const make = (): LoadedModule => {
      // Meant as "my commitIndex", but all servers of the cluster would have it in common.
      let highest = 0;
      return {
        ...commitment,
        nextCommitIndex: (view: CommitView) => {
          highest = Math.max(highest, commitment.nextCommitIndex(view));
          return Math.min(highest, view.lastDurableSelf);
        },
      };
    };
    const scenario: Scenario = { ...faultFree, faults: { kinds: ['pause', 'crash'], episodes: 4, forMs: 2000 } };
    const { verdict, failure } = await run(make, {}, { scenario, checkers: [] });
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-HIDDEN-STATE']);
    expect(failure?.expected).not.toBe(failure?.got);
  });

  test('stops a repetition that floods as soon as it outlasts the first run', async () => {
    let [instances, forwarded] = [0, 0];
    const make = (): LoadedModule => {
      const floods = instances++ > 0;
      return withElection({
        onRequestVote: (state, message, ctx) => {
          if (floods) forwarded++;
          if (floods) for (const peer of [...ctx.peers, ...ctx.peers]) ctx.send(peer, message);
          return election.onRequestVote(state, message, ctx);
        },
      })();
    };
    const { failure } = await run(make, electionBinding);
    expect(failure?.finding).toBe('G-HIDDEN-STATE');
    expect(forwarded).toBeLessThanOrEqual(failure?.events ?? 0);
  });

  test('reports a module-level counter that appears in replies', async () => {
    const make = (): LoadedModule => {
      let votes = 0;
      return {
        ...election,
        onRequestVote: (state: RaftState, message: RequestVote, ctx: RaftContext) => ({
          ...(election.onRequestVote(state, message, ctx) as object),
          count: ++votes,
        }),
      };
    };
    const { failure } = await run(make, electionBinding);
    expect(failure?.finding).toBe('G-HIDDEN-STATE');
  });

  test('reports a module variable that retains the state object', async () => {
    const make = (): LoadedModule => {
      let retained: RaftState | undefined;
      return {
        ...election,
        startElection: (state: RaftState, ctx: RaftContext) => {
          retained ??= state;
          retained.own['elections'] = Number(retained.own['elections'] ?? 0) + 1;
          return election.startElection(state, ctx);
        },
      };
    };
    const { failure } = await run(make, electionBinding, {
      scenario: { ...faultFree, faults: { kinds: ['isolate'], episodes: 3, forMs: 1500 } },
    });
    expect(failure?.finding).toBe('G-HIDDEN-STATE');
  });

  test('accepts a counter in state.own', async () => {
    const counting = withElection({
      startElection: (state, ctx) => {
        state.own['elections'] = Number(state.own['elections'] ?? 0) + 1;
        return election.startElection(state, ctx);
      },
    });
    expect((await run(counting, electionBinding)).failure).toBeUndefined();
  });

  test('accepts a Set of objects in state.own', async () => {
    const recording = withElection({
      onRequestVote: (state, message, ctx) => {
        const seen = (state.own['seen'] ??= new Set()) as Set<object>;
        if (seen.size < 5) seen.add(message);
        return election.onRequestVote(state, message, ctx);
      },
    });
    const scenario: Scenario = { ...faultFree, faults: { kinds: ['isolate'], episodes: 3, forMs: 1500 } };
    expect((await run(recording, electionBinding, { scenario })).failure).toBeUndefined();
  });

  test('accepts code that uses the state after a write completes', async () => {
    const chained = withElection({
      onRequestVote: (state, message, ctx) => {
        const reply = election.onRequestVote(state, message, ctx);
        void ctx.persist().then(() => {
          state.own['written'] = Number(state.own['written'] ?? 0) + 1;
        });
        return reply;
      },
    });
    const scenario: Scenario = {
      ...faultFree,
      disk: { writeMsMin: 5, writeMsMax: 30 },
      faults: { kinds: ['isolate', 'crash'], episodes: 3, forMs: 1500 },
    };
    expect((await run(chained, electionBinding, { scenario })).failure).toBeUndefined();
  });
});

describe('reports misbehaving node code', () => {
  const inCommitment = (act: () => void): Promise<HiddenTestResult> =>
    run(
      withCommitment({
        nextCommitIndex: (view) => {
          act();
          return commitment.nextCommitIndex(view);
        },
      }),
    );

  test.each<[string, () => unknown]>([
    ['Date.now', () => Date.now()],
    ['Math.random', () => Math.random()],
    ['setTimeout', () => setTimeout(() => undefined, 0)],
    ['new Date', () => new Date()],
  ])('%s, even when the code catches the error', async (api, use) => {
    const { verdict, failure } = await inCommitment(() => {
      try {
        use();
      } catch {
        /* Deliberately swallowed. */
      }
    });
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-NONDET']);
    expect(failure?.summary).toContain(api);
    expect(failure?.during).toMatch(/three servers in peace; S\d was handling/);
  });

  test('process.exit', async () => {
    expect((await inCommitment(() => process.exit(0))).verdict).toBe('crashed');
  });

  test('an error, with its seed, output and location', async () => {
    const { verdict, failure } = await inCommitment(() => {
      console.log('here');
      throw new Error('oops');
    });
    expect(verdict).toBe('learner-error');
    expect(failure).toMatchObject({ summary: 'The code threw Error: oops', seed: 1, output: ['here'] });
    expect(failure?.location?.file).toBe(file);
  });

  test('a thrown null', async () => {
    expect(
      (
        await inCommitment(() => {
          throw null;
        })
      ).failure?.summary,
    ).toContain('null');
  });

  test('a thrown proxy that throws when inspected', async () => {
    const trap = (): never => {
      throw new Error('trap');
    };
    const thrown: unknown = new Proxy({}, { get: trap, has: trap, getPrototypeOf: trap });
    const { verdict, failure } = await inCommitment(() => {
      throw thrown;
    });
    expect(verdict).toBe('learner-error');
    expect(failure?.summary).toContain('the grader cannot inspect');
  });

  const followerBinding: Partial<SuiteBinding> = {
    task: 'task-02-log-matching',
    part: 'follower',
    exports: ['onAppendEntries'],
  };
  const withFollower =
    (onAppendEntries: FollowerPart['onAppendEntries']): (() => LoadedModule) =>
    () => ({ onAppendEntries });

  test('mutation of a received message', async () => {
    const make = withFollower((state, message, ctx) => {
      (message.entries as unknown[]).push({ term: 1 });
      return follower.onAppendEntries(state, message, ctx);
    });
    expect((await run(make, followerBinding)).failure?.finding).toBe('G-ALIAS');
  });

  test('an error in ctx.runExclusive that nobody awaits', async () => {
    const make = withFollower((state, message, ctx) => {
      void ctx.runExclusive(() => {
        throw new TypeError('no seq here');
      });
      return follower.onAppendEntries(state, message, ctx);
    });
    const { failure } = await run(make, followerBinding);
    expect(failure?.summary).toMatch(/in the background.*TypeError: no seq here/);
    expect(failure?.error).toEqual({ name: 'TypeError', isUnawaited: true });
  });

  test('a message storm', async () => {
    const make = withElection({
      onRequestVote: (state, message, ctx) => {
        // Forwards every request to every peer twice.
        for (const peer of [...ctx.peers, ...ctx.peers]) ctx.send(peer, message);
        return { term: state.currentTerm, voteGranted: false };
      },
    });
    const { verdict, failure } = await run(make, electionBinding);
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'MESSAGE-STORM']);
    expect(failure?.seed).toBe(1);
  });

  test('a second storm is stopped sooner, and a quiet run still passes', async () => {
    const make = withElection({
      onRequestVote: (state, message, ctx) => {
        if (ctx.peers.length > 2) for (const peer of ctx.peers) ctx.send(peer, message);
        return election.onRequestVote(state, message, ctx);
      },
    });
    const bound = bindTo(make, file, { ...electionBinding, messagesMax: 4000 });
    const runWith = (servers: number): Promise<HiddenTestResult> =>
      bound.runTest(() => bound.simulate({ scenario: { ...faultFree, servers }, checkers: [], seeds: 1 }));
    expect((await runWith(5)).failure?.summary).toContain('more than 4000 messages.');
    expect((await runWith(5)).failure?.summary).toContain('more than 400 messages and timers pending');
    expect((await runWith(3)).verdict).toBe('pass');
  });

  test('an exchange that never ends, though few messages are pending', async () => {
    const make = withElection({
      onRequestVote: (state, message, ctx) => {
        ctx.send(ctx.peers[0] ?? '', message);
        return { term: state.currentTerm, voteGranted: false };
      },
    });
    const { failure } = await run(make, { ...electionBinding, messagesMax: 4000 });
    expect(failure?.summary).toBe('Message storm: the run was stopped at more than 4000 messages.');
    expect(failure?.got).toMatch(/ sent RequestVote \d{4} times in \d+ ms$/);
  });

  test('polling that lets no time pass', async () => {
    const make = withFollower(async (_state, _message, ctx) => {
      for (;;) await ctx.after(0);
    });
    const { failure } = await run(make, followerBinding);
    expect(failure?.finding).toBe('LIVELOCK');
    expect(failure?.summary).toContain('without any time passing');
  });

  test('a loop that sends without end, even if the error is caught', async () => {
    const make = withFollower((state, message, ctx) => {
      try {
        for (;;) ctx.send(message.leaderId, message);
      } catch {
        return { term: state.currentTerm, success: false };
      }
    });
    const { verdict, failure } = await run(make, followerBinding);
    expect([verdict, failure?.finding]).toEqual(['timeout', 'ENDLESS-LOOP']);
  });

  test('a promise that never settles, as a liveness failure', async () => {
    const make = withFollower(() => new Promise(() => undefined));
    const { verdict, failure } = await run(make, followerBinding);
    expect([verdict, failure?.rule?.id]).toEqual(['fail', 'LIVE']);
  });
});

describe('scripts', () => {
  const elect: ScriptStep[] = [
    { do: 'timeout', node: 'S1', timer: 'election' },
    {
      do: 'until',
      all: [{ node: 'S1', field: 'role', is: 'leader' }],
      withinMs: 300,
      otherwise: 'S1 was to lead',
      rule: raftRules.progress,
    },
  ];
  // Use a task without a reference, so that impossible scripts are blamed on the submission.
  const scripted = (script: ScriptStep[]): Promise<HiddenTestResult> =>
    run(
      withCommitment({}),
      { task: 'task-99-a-course' },
      { scenario: { name: 'a script', servers: 3, manualTimers: ['election'], script } },
    );

  test('pass when their conditions are met', async () => {
    const ended = await scripted([
      ...elect,
      { do: 'ask', node: 'S1', message: put('x') },
      {
        do: 'until',
        all: [
          { node: 'S2', field: 'commitIndex', atLeast: 1 },
          { node: 'S3', field: 'log.length', is: 1 },
        ],
        withinMs: 300,
        otherwise: 'x was to be committed',
        rule: raftRules.progress,
      },
      {
        do: 'expect',
        all: [
          { node: 'S1', field: 'matchIndex.S2', is: 1 },
          { node: 'S1', field: 'commitIndex', atMost: 1 },
        ],
        otherwise: 'one entry',
        rule: raftRules.progress,
      },
    ]);
    expect(ended.failure).toBeUndefined();
  });

  test('report the rule and the actual and expected values when a condition is not met', async () => {
    const { verdict, failure } = await scripted([{ do: 'connect', groups: [] }, ...elect]);
    expect(verdict).toBe('fail');
    expect(failure).toMatchObject({
      rule: { id: 'LIVE' },
      got: 'S1 role = "candidate"',
      expected: 'S1 role = "leader"',
    });
    expect(failure?.summary).toContain('S1 was to lead');
  });

  test('begin after every server has started', async () => {
    const { failure } = await scripted([
      { do: 'timeout', node: 'S1', timer: 'election' },
      {
        do: 'expect',
        all: [{ node: 'S1', field: 'currentTerm', is: 1 }],
        otherwise: 'a first election',
        rule: raftRules.progress,
      },
      {
        do: 'expect',
        all: [{ node: 'S1', field: 'currentTerm', is: 2 }],
        otherwise: 'shown on purpose',
        rule: raftRules.progress,
      },
    ]);
    expect(logLines(failure?.eventLog).join('\n')).toMatch(/election timer.*\n.*currentTerm 0 → 1/);
  });
});
