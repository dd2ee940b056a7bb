import { afterAll, describe, expect, test } from 'vitest';
import { bindSuite } from '../../api/bind-suite.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { TestLine } from '../../harness/suite/outcome.ts';
import type { Simulated } from '../../harness/suite/verbs/simulate.ts';
import type { Table } from '../../harness/suite/verbs/table.ts';
import { lookup } from '../../harness/suite/row.ts';
import { sampleSize } from '../../testing/sample.ts';
import { ChildCodeHost } from './child-code-host.ts';
import { unsandboxedHost } from './sandbox.ts';
import type { HostLimits } from './host-process.ts';
import type { HostedCode } from './protocol.ts';
import { compileHost, type CompiledTestSubmission } from '../../testing/isolate/compiled.ts';

const host = compileHost();
const children: ChildCodeHost[] = [];
afterAll(() => {
  for (const child of children) child.close();
});

const load = (url: string): Promise<LoadedModule> => import(url) as Promise<LoadedModule>;

const limits: HostLimits = {
  startMsMax: 60_000,
  heartbeatTimeoutMs: 10_000,
  testMsMax: 100_000,
  residentMbMax: 512,
  outputBytesMax: 1024 ** 2,
  abnormalExitsMax: 9,
};

function createChild(hosted: HostedCode, overrides: Partial<HostLimits> = {}): ChildCodeHost {
  const child = new ChildCodeHost({
    host: unsandboxedHost(host.file),
    limits: { ...limits, ...overrides },
    code: hosted,
    onStatus: () => undefined,
  });
  children.push(child);
  return child;
}

/** Runs a test body twice: with the submission in this process, and in a child process. */
async function runOnBothHosts(
  code: Promise<CompiledTestSubmission>,
  body: (verbs: ReturnType<typeof bindSuite>) => Promise<void>,
): Promise<{ readonly realm: TestLine[]; readonly child: TestLine[] }> {
  const { hostedCode, file, submission, references } = await code;
  const child = createChild(hostedCode);
  const common = {
    task: hostedCode.task,
    part: hostedCode.part,
    exports: hostedCode.exports,
    submissionFile: file,
    submission: (instance: number) => load(`${submission}?of=${instance}`),
    references: Object.fromEntries(Object.entries(references).map(([task, url]) => [task, () => load(url)])),
    options: { seeds: null, firstSeed: 1, tell: 'shown' },
  } satisfies Partial<SuiteBinding>;
  const run = async (overrides: Partial<SuiteBinding>): Promise<TestLine[]> => {
    const lines: TestLine[] = [];
    const bodies: (() => Promise<void>)[] = [];
    const verbs = bindSuite(
      {
        ...common,
        register: (_name, one) => bodies.push(one),
        emit: (line) => void lines.push(line),
        ...overrides,
      },
      { validates: false },
    );
    verbs.test('the test', () => body(verbs));
    await bodies[0]?.().catch(() => undefined);
    // Ignore heartbeats, which depend on the batch size.
    return lines.filter(({ kind }) => kind !== 'alive');
  };
  return {
    realm: await run({}),
    child: await run({
      submissionHost: child,
      ...(hostedCode.task in references && { onTrial: createChild({ ...hostedCode, isOnTrial: true }) }),
    }),
  };
}

const commitmentPart = { part: 'commitment', exports: ['quorumMatch', 'nextCommitIndex'] };
const followerPart = { part: 'follower', exports: ['onAppendEntries'] };

const commitment = (rule: string, before = ''): Promise<CompiledTestSubmission> =>
  host.compile(
    `${before}
     export const quorumMatch = ({ self, voters, matchIndex, lastDurableSelf }) =>
       voters.map((v) => (v === self ? lastDurableSelf : matchIndex[v] ?? 0)).sort((a, b) => b - a)[Math.floor(voters.length / 2)];
     export function nextCommitIndex(view) { const n = quorumMatch(view); ${rule} }`,
    commitmentPart,
  );
const rightRule = 'return n > view.commitIndex && view.termAt(n) === view.currentTerm ? n : view.commitIndex;';

const faultySimulation: Simulated = {
  scenario: {
    name: 'three servers, crashes and partitions',
    servers: 3,
    network: { loss: 0.05, duplication: 0.05, late: 0.05 },
    faults: { kinds: ['crash', 'split', 'isolate', 'isolate', 'slow-disk'], episodes: 4, forMs: 1500 },
    workload: {
      everyMs: 40,
      command: (count) => ({ command: { op: 'put', key: `k${count}`, value: count % 2 === 0 ? null : -0 } }),
    },
    settleWithinMs: 5000,
  },
  checkers: ['LC', 'SMS', 'COMMIT-MONO', 'ES'],
  seeds: 4,
};

const table: Table = {
  rule: { id: 'COMMIT', name: 'Commitment', source: 'Raft §5.3' },
  rows: [
    {
      name: 'a majority holds entry 2',
      calls: [
        {
          call: 'nextCommitIndex',
          with: {
            self: 'S1',
            voters: ['S1', 'S2', 'S3'],
            matchIndex: { S2: 2, S3: 0 },
            lastDurableSelf: 2,
            commitIndex: 0,
            currentTerm: 2,
            termAt: lookup([0, 1, 2]),
          },
        },
      ],
      returns: 2,
      because: 'It is on two of three servers.',
    },
  ],
};

describe('a child process gives the same verdicts, failures and traces as in-process execution', () => {
  test('correct code', async () => {
    const { realm, child } = await runOnBothHosts(commitment(rightRule), async ({ simulate, table: rows }) => {
      await rows(table);
      await simulate(faultySimulation);
    });
    expect(realm.at(-1)).toMatchObject({ verdict: 'pass' });
    expect(child).toEqual(realm);
  });

  test.each([
    ['prints now and then', 'pass', `if (n === 3 && view.commitIndex === 2) console.log(view.voters); ${rightRule}`],
    [
      'fails late in one and early in the next',
      'learner-error',
      `if (view.voters.length === 5 || (view.voters.length === 4 && n > 3)) throw new Error('odd'); ${rightRule}`,
    ],
  ])('concurrent scenarios, with code that %s', async (_what, verdict, rule) => {
    const code = commitment(rule);
    expect(createChild((await code).hostedCode).width).toBeGreaterThan(1);
    const { realm, child } = await runOnBothHosts(code, async ({ simulate, table: rows }) => {
      for (const servers of [3, 4, 5, 1]) {
        if (servers === 1) await rows(table);
        const scenario = { ...faultySimulation.scenario, name: `${servers} servers`, servers };
        await simulate({ ...faultySimulation, scenario, seeds: 1 });
      }
    });
    expect(realm.at(-1)).toMatchObject({ verdict });
    expect(child).toEqual(realm);
  });

  test.each([
    ['breaks a rule', commitment('return Math.max(view.lastDurableSelf, view.commitIndex);')],
    ['makes no progress', commitment('return view.commitIndex;')],
    ['throws', commitment('throw new RangeError(`at ${n}`);')],
    [
      "throws a value that can't be inspected",
      commitment('throw new Proxy({}, { get() { throw 1; }, getPrototypeOf() { throw 1; } });'),
    ],
    ['prints', commitment('console.log("n is", n); return Math.max(view.lastDurableSelf, view.commitIndex);')],
    ['asks the wall clock', commitment('return Date.now() > 0 ? n : 0;')],
    ['returns a value that is not plain data', commitment('return () => n;')],
    [
      'remembers outside the state',
      commitment(`calls++; ${rightRule.replace('return', 'return calls > 40 ? view.commitIndex :')}`, 'let calls = 0;'),
    ],
    ['throws as it is loaded', commitment(rightRule, 'throw new Error("at the top");')],
    ['has an export missing', host.compile('export const quorumMatch = () => 0;', commitmentPart)],
  ])('code that %s', async (_what, hosted) => {
    const { realm, child } = await runOnBothHosts(hosted, async ({ simulate, table: rows }) => {
      await rows(table).catch(() => undefined);
      await simulate(faultySimulation);
    });
    expect(realm.at(-1)).toMatchObject({ kind: 'end' });
    expect(realm.at(-1)).not.toMatchObject({ verdict: 'pass' });
    expect(child).toEqual(realm);
  });

  test('the faulty call and the order of its actions', async () => {
    const text = `export async function onAppendEntries(state, message, ctx) {
      if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };
      await ctx.persist();
      if (message.term > state.currentTerm) { state.currentTerm = message.term; state.votedFor = null; }
      state.role = 'follower';
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) return { term: state.currentTerm, success: false };
      const first = entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term);
      if (first >= 0) { ctx.log.truncateFrom(state, prevLogIndex + 1 + first); ctx.log.append(state, ...entries.slice(first)); }
      state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
      return { term: state.currentTerm, success: true };
    }`;
    const { realm, child } = await runOnBothHosts(
      host.compile(text, { ...followerPart, task: 'task-02-log-matching' }),
      ({ simulate }) => simulate({ ...faultySimulation, checkers: ['DUR'] }),
    );
    const order = expect.arrayContaining([
      { kind: 'write', did: 'begins a write to disk', line: 3 },
      { kind: 'wait', did: 'waits' },
    ]) as object;
    expect(realm.at(-1)).toMatchObject({ failure: { cause: { function: 'onAppendEntries', order } } });
    expect(child).toEqual(realm);
  });

  test('the faulty call', async () => {
    const hosted = host.compile(
      'export const quorumMatch = (view) => nextCommitIndex(view); export const nextCommitIndex = ({ lastDurableSelf }) => lastDurableSelf;',
      { ...commitmentPart, task: 'task-03-commitment' },
    );
    const { realm, child } = await runOnBothHosts(hosted, ({ simulate }) =>
      simulate({ ...faultySimulation, seeds: 40 }),
    );
    expect(realm.at(-1)).toMatchObject({
      verdict: 'fail',
      failure: {
        cause: { function: 'nextCommitIndex', node: expect.any(String) as string, did: expect.any(String) as string },
      },
    });
    expect(child).toEqual(realm);
  });

  test.each([
    ['awaits its write', 'await ctx.persist();'],
    ['awaits another server', "await ctx.rpc(message.leaderId, { type: 'Nonsense' }, 20).catch(() => undefined);"],
    ['keeps odd things in its state', "state.own.odd = new Map([[NaN, new Set([-0, undefined])], ['__proto__', 1n]]);"],
    [
      'takes fields away again',
      'if (state.own.mark) delete state.own.mark; else state.own.mark = true; void ctx.persist();',
    ],
    ['modifies the delivered message', 'message.entries.push(1);'],
  ])('a handler that %s', async (_what, statement) => {
    const text = `
      export async function onAppendEntries(state, message, ctx) {
        if (message.type !== 'AppendEntries') return undefined;
        if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };
        if (message.term > state.currentTerm) { state.currentTerm = message.term; state.votedFor = null; }
        state.role = 'follower';
        ${statement}
        if (ctx.log.termAt(state, message.prevLogIndex) !== message.prevLogTerm) { await ctx.persist(); return { term: state.currentTerm, success: false }; }
        message.entries.forEach((entry, i) => {
          const index = message.prevLogIndex + 1 + i;
          if (ctx.log.termAt(state, index) === entry.term) return;
          ctx.log.truncateFrom(state, index);
          ctx.log.append(state, entry);
        });
        await ctx.persist();
        state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, message.prevLogIndex + message.entries.length));
        return { term: state.currentTerm, success: true };
      }`;
    const { realm, child } = await runOnBothHosts(host.compile(text, followerPart), ({ simulate }) =>
      simulate({ ...faultySimulation, seeds: sampleSize(4) }),
    );
    expect(realm.at(-1)).toMatchObject({ kind: 'end' });
    expect(child).toEqual(realm);
  });
});

const call = {
  call: 'nextCommitIndex',
  args: [{ self: 'S1', voters: ['S1'], matchIndex: {}, lastDurableSelf: 3, commitIndex: 0 }],
  made: [],
};

test('a killed process fails the current test, and the next test gets a new process', async () => {
  const { hostedCode } = await commitment('for (;;);');
  const child = createChild(hostedCode, { heartbeatTimeoutMs: 300 });
  expect(await child.load(0)).toBeUndefined();
  await expect(child.callPure(0, call)).rejects.toMatchObject({
    verdict: 'timeout',
    failure: { summary: expect.stringContaining('0.3 seconds in this test') as unknown },
  });
  expect(await child.load(0)).toBeUndefined();
});
