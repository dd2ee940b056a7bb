import {
  ask,
  connect,
  expectTolerance,
  expectViolation,
  faultsRules,
  invoke,
  loneAttack,
  onlyHears,
  pbftMessages,
  propose,
  put,
  putOp,
  requestOf,
  sendsRow,
  table,
  test,
  timeout,
  wait,
  type ScriptStep,
  type ToleranceCase,
  type ViolationCase,
} from '#harness/suite';
import type { Behaviour, NodeId } from '#tasks/task-16-byzantine-faults';

test('breaks Election Safety with one Byzantine server out of three', () =>
  loneAttack({ goal: 'ES', rule: faultsRules.attacks, seeds: 3 }));

test('breaks Leader Completeness with one Byzantine server out of three', () =>
  loneAttack({ goal: 'LC', rule: faultsRules.attacks, seeds: 3 }));

test('breaks agreement in Paxos with one Byzantine server out of three', () =>
  loneAttack({ goal: 'AGREE', rule: faultsRules.attacks, seeds: 3 }));

// Reference nodes run inside the solution's Byzantine wrappers.

const elect = (node: NodeId): readonly ScriptStep[] => [timeout(node, 'election'), wait(60)];

const twoLeaders: readonly ScriptStep[] = [connect(['S1', 'S3'], ['S2', 'S3']), ...elect('S1'), ...elect('S2')];

const lostEntry: readonly ScriptStep[] = [
  connect(['S1', 'S3'], ['S2']),
  ...elect('S1'),
  ask('S1', put('x')),
  wait(200),
  connect(['S1'], ['S2', 'S3']),
  ...elect('S2'),
  ...elect('S2'),
];

const byzantineLeader: readonly ScriptStep[] = [...elect('S3'), ask('S3', put('x')), wait(400)];

const twoValues: readonly ScriptStep[] = [
  onlyHears(['S1', 'S2', 'S3'], { C1: ['S1', 'S3'], C2: ['S2', 'S3'] }),
  ask('C1', propose('a')),
  wait(60),
  ask('C2', propose('b')),
  wait(60),
  timeout('C2', 'retry'),
  wait(60),
];

const violationCase = (
  breaks: ViolationCase['breaks'],
  behaviour: Behaviour,
  name: string,
  script: readonly ScriptStep[],
): ViolationCase => ({
  breaks,
  rule: faultsRules.shells,
  seeds: 1,
  scenario: { name: `${behaviour.do}: ${name}`, servers: 3, adversaries: { S3: behaviour }, script },
});

test('breaks Raft and Paxos by forging votes, entries and acknowledgements', () =>
  expectViolation([
    violationCase('ES', { do: 'double-vote' }, 'S3 must vote for both S1 and S2', twoLeaders),
    violationCase(
      'LC',
      { do: 'forge-ack' },
      'S3 must acknowledge an entry, and then vote for S2, which lacks that entry',
      lostEntry,
    ),
    violationCase(
      'SMS',
      { do: 'equivocate', to: ['S2'] },
      'S3 must become the leader, and send S2 different entries than it sends S1',
      byzantineLeader,
    ),
    violationCase(
      'AGREE',
      { do: 'double-vote' },
      'S3 must send C2 a promise that reports no accepted value',
      twoValues,
    ),
    violationCase('AGREE', { do: 'forge-ack' }, 'S3 must acknowledge values without storing them', twoValues),
  ]));

const toleranceCase = (duty: string, behaviour: Behaviour, node: NodeId = 'S4'): ToleranceCase => ({
  rule: faultsRules.shells,
  seeds: 1,
  scenario: {
    name: `four replicas; ${node} must ${duty}`,
    servers: 4,
    clients: 2,
    adversaries: { [node]: behaviour },
    network: { duplication: 0.1, late: 0.2, lateMsMax: 150 },
    faults: { kinds: [], episodes: 0, forMs: 150 },
    workload: { everyMs: 60, command: (count) => invoke(putOp('x', count)) },
  },
});

test('cannot break agreement in PBFT with one faulty replica out of four', async () => {
  await expectTolerance([
    toleranceCase('be silent', { do: 'silent' }),
    toleranceCase('send only to S2 and S3', { do: 'selective', to: ['S2', 'S3'] }, 'S1'),
    toleranceCase('equivocate, sending S2 conflicting messages', { do: 'equivocate', to: ['S2'] }, 'S1'),
    toleranceCase(
      'equivocate, sending S2, S3 and C1 conflicting messages',
      { do: 'equivocate', to: ['S2', 'S3', 'C1'] },
      'S1',
    ),
    toleranceCase('forge acknowledgements', { do: 'forge-ack' }),
    toleranceCase('vote for every proposal', { do: 'double-vote' }, 'S1'),
    toleranceCase('vote for every proposal', { do: 'double-vote' }),
    toleranceCase('flip a bit in every message', { do: 'bit-flip' }),
    toleranceCase("replay its own and other replicas' messages", { do: 'replay' }),
  ]);
  // A wrapper that changes nothing can't break PBFT either.
  await table({
    rule: faultsRules.shells,
    rows: [
      sendsRow({
        name: 'equivocate: sends S2 a conflicting prepare',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S2',
        message: pbftMessages(requestOf('C1', 1, putOp('x', 'a'))).prepare('S4'),
        leaves: 'a lie',
        because: 'S2 must receive a conflicting message with a valid signature.',
      }),
    ],
  });
});
