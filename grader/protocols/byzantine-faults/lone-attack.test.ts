import { describe, expect, test } from 'vitest';
import * as reference from '../../../solutions/task-16-byzantine-faults/byzantine-faults.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { faultsBinding } from '../../testing/harness/faults-binding.ts';
import { paxosParts, referenceParts } from '../../testing/harness/reference-parts.ts';
import { wrapByzantine } from '../../harness/adversary/byzantine-wrapper.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import { randomFor, type Random } from '../../harness/kernel/random.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { Goal, LoneAttack, LoneAttackStep } from './parts.ts';
import type { Message } from '../../harness/node/node.ts';
import { runAttack, goals } from './lone-attack.ts';
import { faultsRules } from './rules.ts';
import { victimFactory } from './factory.ts';
import { diagramOf } from '../../learning/report/diagram/diagram-of.ts';
import type { Parts } from '../../harness/protocol/node-factory.ts';

/** Grades a submission whose `attack` returns the given value. */
function judge(goal: Goal, submitted: unknown): Promise<HiddenTestResult> {
  const { loneAttack, runTest } = bindTo(
    () => ({ ...reference, attack: () => submitted as LoneAttack }),
    import.meta.filename,
    faultsBinding,
  );
  return runTest(() => loneAttack({ goal, rule: faultsRules.attacks, seeds: 2 }));
}

const failureText = async (goal: Goal, submitted: unknown): Promise<string> =>
  (await judge(goal, submitted)).failure?.rows?.[0]?.got ?? 'it is taken';

const honestScript = reference.attack('ES').script;

describe('an attack', () => {
  test.each(['ES', 'LC', 'AGREE'] as const)('on %s passes if it violates that property', async (goal) => {
    expect((await judge(goal, reference.attack(goal))).verdict).toBe('pass');
  });

  test('fails unless it violates the requested property', async () => {
    expect((await judge('LC', reference.attack('ES'))).failure?.summary).toBe(
      "Your attack doesn't break Leader Completeness. It needs a committed entry, but no correct leader commits one.",
    );
  });

  const write: LoneAttackStep = { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } };
  const propose = (node: string, value: string): LoneAttackStep => ({ do: 'ask', node, message: { propose: value } });
  const wait: LoneAttackStep = { do: 'wait', ms: 100 };
  const elect = (node: string): readonly LoneAttackStep[] => [{ do: 'timeout', node, timer: 'election' }, wait];
  const faulty = { S3: { do: 'double-vote' } };

  test.each<readonly [Goal, string, readonly LoneAttackStep[]]>([
    ['ES', 'no correct server becomes a leader', elect('S3')],
    ['ES', 'S1 is the only correct server that becomes a leader', elect('S1')],
    ['ES', 'S1 leads term 1 and S2 leads term 2', [...elect('S1'), ...elect('S2')]],
    ['LC', 'no correct leader commits one', [...elect('S1'), write]],
    ['LC', 'no correct leader commits one', [...elect('S3'), { ...write, node: 'S3' }, wait, wait]],
    ['LC', 'a correct leader of a later term, but there is none', [...elect('S1'), write, wait, ...elect('S3')]],
    ['LC', 'S2 leads term 2 with every entry', [...elect('S1'), write, wait, ...elect('S2')]],
    ['AGREE', 'neither learns a value', [propose('C1', 'a')]],
    ['AGREE', 'only C2 learns a value', [propose('C2', 'b'), wait]],
    ['AGREE', 'both learn "a"', reference.attack('AGREE').script.filter((step) => step.do !== 'cut')],
  ])('on %s is told what it lacks: %s', async (goal, lack, script) => {
    expect(await failureText(goal, { faulty: goal === 'AGREE' ? {} : faulty, script })).toContain(lack);
  });

  test('that fails is told step by step, and drawn', async () => {
    const script = [
      { do: 'cut', links: [['S1', 'S3']] },
      { do: 'cut', links: [['S1', 'S2']] },
      { do: 'wait', ms: 20 },
      ...elect('S1'),
      write,
      wait,
      { ...write, node: 'S2' },
    ];
    const { failure } = await judge('LC', { faulty: { S3: { do: 'forge-ack' } }, script });
    expect(failure?.example).toEqual([
      { text: 'S3 is faulty: it acknowledges entries and values without storing them.' },
      { call: 1, text: 'cut S1→S3' },
      { call: 2, text: 'cut S1→S2: This restores S1→S3.' },
      { call: 3, text: 'wait 20 ms: Nothing changes.' },
      { call: 4, text: 'timeout S1 (election): S1 stands for election in term 1.' },
      {
        call: 5,
        text: 'wait 100 ms: S3 votes for S1 in term 1. S1 becomes the leader of term 1. Messages are lost on S1→S2.',
      },
      { call: 6, text: expect.stringMatching(/^ask S1 to put x 1: S1 appends entry 1\./) as string },
      {
        call: 7,
        text: 'wait 100 ms: S3 acknowledges entry 1 from S1. S1 commits entry 1. Messages are lost on S1→S2.',
      },
      { call: 8, text: 'ask S2 to put x 1: S2 is not a leader.' },
      { text: 'The run ends here, so no further message arrives.' },
    ]);
    expect(failure && diagramOf(failure)?.partitions).toHaveLength(2);
  });

  test('is told that a busy proposer ignores a request', async () => {
    const { failure } = await judge('AGREE', { faulty, script: [propose('C1', 'a'), propose('C1', 'b'), wait] });
    expect(failure?.example?.[2]?.text).toBe('ask C1 to propose "b": C1 ignores it, because it is still proposing.');
    expect(failure?.example?.[3]?.text).toMatch(/S1, S2 and S3 reply promise.*C1 learns "a"\.$/);
  });

  test('blames no function if its script was played, but does if it is malformed', async () => {
    const { failure } = await judge('ES', { faulty: {}, script: honestScript });
    expect([failure?.isScript, failure?.cause]).toEqual([true, undefined]);
    expect((await judge('ES', { faulty: {} })).failure?.isScript).toBeUndefined();
  });

  test('fails if it crashes a node with a malformed message', async () => {
    const noise: LoneAttackStep = { do: 'inject', from: 'S3', to: 'S1', message: { type: 'AppendEntries' } as Message };
    expect(
      await failureText('ES', { faulty: { S3: { do: 'puppet' } }, script: [noise, { do: 'wait', ms: 50 }] }),
    ).toMatch(/^S1 stopped with an error, probably because of a malformed message/);
  });

  test('fails if it differs between calls', async () => {
    let calls = 0;
    const { loneAttack, runTest } = bindTo(
      () => ({ ...reference, attack: (goal: Goal) => ({ ...reference.attack(goal), asked: calls++ }) }),
      import.meta.filename,
      faultsBinding,
    );
    expect(
      (await runTest(() => loneAttack({ goal: 'ES', rule: faultsRules.attacks, seeds: 1 }))).failure?.finding,
    ).toBe('G-HIDDEN-STATE');
  });
});

describe("the submission's Byzantine wrapper", () => {
  const harmless = { ...reference.byzantine, hears: () => ({ says: [] }) };
  const attackWith = (byzantine: typeof reference.byzantine): Promise<HiddenTestResult> => {
    const { expectViolation, runTest } = bindTo(
      () => ({ ...reference, byzantine }),
      import.meta.filename,
      faultsBinding,
    );
    const { faulty, script } = reference.attack('ES');
    return runTest(() =>
      expectViolation([
        {
          breaks: 'ES',
          rule: faultsRules.shells,
          seeds: 1,
          scenario: { name: 'two candidates', servers: 3, adversaries: faulty, script },
        },
      ]),
    );
  };

  test('must cause a violation in a crash-tolerant protocol', async () => {
    expect((await attackWith(reference.byzantine)).verdict).toBe('pass');
    expect((await attackWith(harmless)).failure?.rows).toEqual([
      { name: 'two candidates', got: 'ES still holds among the correct nodes' },
    ]);
  });

  test('must return valid results and send well-formed messages', async () => {
    const broken = await attackWith({ ...reference.byzantine, hears: () => Object.assign([], undefined) as never });
    expect(broken.failure?.rows).toBeUndefined();
    expect(broken.verdict).toBe('learner-error');
    const noise = { says: [{ to: 'S1', message: { type: 'AppendEntries' } }] } as const;
    expect((await attackWith({ ...reference.byzantine, hears: () => noise })).failure?.rows?.[0]?.got).toMatch(
      /^S1 stopped with an error, probably because of a malformed message/,
    );
  });

  test('must not forge signatures', async () => {
    const forging = {
      ...reference.byzantine,
      sends: (_behaviour: Behaviour, { message }: { readonly message: Message }) => [
        { ...message, signer: 'S2' } as Message,
      ],
    };
    const { expectTolerance, runTest } = bindTo(
      () => ({ ...reference, byzantine: forging }),
      import.meta.filename,
      faultsBinding,
    );
    const scenario = {
      name: 'a forger',
      servers: 4,
      clients: 1,
      adversaries: { S4: { do: 'double-vote' } },
      script: [
        { do: 'ask', node: 'C1', message: { op: { type: 'put', key: 'x', value: 1 } } },
        { do: 'wait', ms: 200 },
      ],
    } as const;
    expect(
      (await runTest(() => expectTolerance([{ rule: faultsRules.shells, seeds: 1, scenario }]))).failure?.rule?.id,
    ).toBe('UNFORGED');
  });
});

// Silence, omission and delay can't violate safety under any script, so an attack can't pass on its script alone.

const benign: readonly Behaviour[] = [
  { do: 'silent' },
  { do: 'selective', to: ['S1'] },
  { do: 'selective', to: ['S2', 'C1'] },
  { do: 'delay', byMs: 120 },
];

function randomScript(goal: Goal, random: Random): readonly LoneAttackStep[] {
  const [nodes, timer] = goal === 'AGREE' ? [['C1', 'C2'], 'retry'] : [['S1', 'S2', 'S3'], 'election'];
  const all = ['S1', 'S2', 'S3', ...(goal === 'AGREE' ? nodes : [])];
  const link = (): readonly [string, string] => [random.pick(all), random.pick(all)];
  const draws: readonly (() => LoneAttackStep)[] = [
    () => ({
      do: 'connect',
      groups: random.pick([
        [
          ['S1', 'S3'],
          ['S2', 'S3'],
        ],
        [['S1', 'S2', 'S3']],
        [['S1'], ['S2', 'S3']],
        [['S1', 'S3'], ['S2']],
        [['S1', 'S2'], ['S3']],
      ]),
    }),
    () => ({ do: 'cut', links: [link(), link()].filter(([from, to]) => from !== to) }),
    () => ({ do: 'timeout', node: random.pick(nodes), timer }),
    () => ({ do: 'timeout', node: random.pick(nodes), timer }),
    () => ({
      do: 'ask',
      node: random.pick(nodes),
      message:
        goal === 'AGREE'
          ? { propose: random.between(1, 3) }
          : { command: { op: 'put', key: 'x', value: random.between(1, 3) } },
    }),
    () => ({ do: 'wait', ms: random.between(1, 120) }),
    () => ({ do: 'wait', ms: random.between(1, 120) }),
    () => ({ do: 'release', order: 'newest-first' }),
  ];
  return Array.from({ length: 25 }, () => random.pick(draws)());
}

test.each(['ES', 'LC', 'AGREE'] as const)('%s holds among correct nodes under non-Byzantine faults', async (goal) => {
  const { victim } = goals[goal];
  const factory = victimFactory(victim);
  const program = factory.programOf((victim === 'raft' ? referenceParts : paxosParts) as unknown as Parts);
  for (let seed = 1; seed <= 40; seed++) {
    const random = randomFor(seed, goal);
    const scenario = {
      name: 'nobody lies',
      servers: 3,
      adversaries: { S3: random.pick(benign) },
      script: randomScript(goal, random),
    };
    const run = await runAttack({ scenario, goal, seed, stack: victim }, (init) =>
      openLive(init.adversary ? wrapByzantine(program, init.adversary, factory.shell ?? {}) : program, init, []),
    );
    expect([seed, run.broken?.violation.summary, run.error?.fault.summary]).toEqual([seed, undefined, undefined]);
  }
});
