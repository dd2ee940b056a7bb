import {
  ask,
  hold,
  inOrder,
  invoke,
  pbftMessages,
  pbftRules,
  putOp,
  release,
  requestOf,
  sample,
  say,
  signedBy,
  simulateAll,
  test,
  wait,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { NodeId, PbftBallot, Signed } from '#tasks/task-18-equivocation';
import { checkers, detectionTarget, until } from './fuzz.ts';

type Behaviour = NonNullable<Scenario['adversaries']>[NodeId];

const runScenarios = (scenarios: readonly Scenario[], seeds: number): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

/**
 * Two clients send requests over a network that reorders and duplicates. It loses nothing, because replicas do not
 * retransmit.
 */
const underLoad: Omit<Scenario, 'name' | 'servers'> = {
  clients: 2,
  network: { duplication: 0.1, late: 0.2, lateMsMax: 150 },
  faults: { kinds: [], episodes: 0, forMs: 160 },
  workload: { everyMs: 80, command: (count) => invoke(putOp(count % 3 === 0 ? 'x' : 'y', count)) },
};

const mustComplete: Partial<Scenario> = { settleWithinMs: 8000, mustAnswer: true };

const faultyScenario = (
  name: string,
  adversaries: Readonly<Record<NodeId, Behaviour>>,
  overrides: Partial<Scenario> = mustComplete,
): Scenario => ({ ...underLoad, name: `four replicas; ${name}`, servers: 4, adversaries, ...overrides });

const untilEvidence = (nodes: readonly NodeId[], culprit: NodeId): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'reported.0.first.signer', is: culprit })),
    `${nodes.join(', ')} must report evidence against ${culprit}`,
    pbftRules.detection,
  );

// Two requests for one sequence number.

const [opX, opY] = [putOp('x', 'a'), putOp('x', 'b')];
const [requestX, requestY] = [requestOf('C1', 1, opX), requestOf('C2', 1, opY)];
const [x, y] = [pbftMessages(requestX), pbftMessages(requestY)];
const [x2, y2] = [pbftMessages(requestX, { seq: 2 }), pbftMessages(requestY, { seq: 2 })];
const submitBoth = [ask('C1', invoke(opX)), ask('C2', invoke(opY)), wait(20)] as const;

/**
 * Builds a scenario in which `node` sends only scripted messages. The requests are signed in advance, so no client has
 * to submit them.
 */
const puppetScenario = (
  node: NodeId,
  name: string,
  script: readonly ScriptStep[],
  overrides: Partial<Scenario> = {},
): Scenario => ({
  name,
  servers: 4,
  clients: 2,
  adversaries: { [node]: { do: 'puppet' } },
  script: [...script, wait(100)],
  ...overrides,
});

/** Ends the tests that a replica could otherwise pass by never accusing anyone. */
const realEquivocation = puppetScenario('S4', 'S4 sends two conflicting prepares to all other replicas', [
  ...say('S4', ['S1', 'S2', 'S3'], x.prepare('S4'), y.prepare('S4')),
  untilEvidence(['S1', 'S2', 'S3'], 'S4'),
]);

// No faulty replicas.

test('accuses no replica unless one equivocates', () =>
  runScenarios(
    [
      { ...underLoad, ...mustComplete, name: 'four replicas, two clients', servers: 4 },
      {
        name: 'seven replicas, and three requests',
        situations: [inOrder('S2 executed all three requests', { node: 'S2', after: { lastExecuted: 3 } })],
        servers: 7,
        clients: 1,
        script: [1, 2, 3].flatMap((n) => [ask('C1', invoke(putOp('x', n))), wait(100)]),
      },
      realEquivocation,
    ],
    2,
  ));

// Conflicting messages that reach different replicas.

const gossipOf = (...relayed: readonly object[]): { readonly type: string; readonly ballots: readonly object[] } => ({
  type: 'gossip',
  ballots: relayed,
});

const swappedSignatures = [
  { ...x.prePrepare(), signature: y.prePrepare().signature },
  { ...y.prePrepare(), signature: x.prePrepare().signature },
];

const equivocatingPrimary = (
  name: string,
  recipients: { readonly x: readonly NodeId[]; readonly y: readonly NodeId[] },
  before: readonly ScriptStep[] = [],
  after: readonly ScriptStep[] = [],
): Scenario =>
  puppetScenario('S1', name, [
    ...before,
    ...say('S1', recipients.x, x.prePrepare()),
    ...say('S1', recipients.y, y.prePrepare()),
    ...after,
    untilEvidence(['S2', 'S3', 'S4'], 'S1'),
  ]);

test('detects a primary that sends conflicting pre-prepares to the backups', async () => {
  await runScenarios(
    [
      equivocatingPrimary('the primary proposes one request to S2 and S3, another to S4', {
        x: ['S2', 'S3'],
        y: ['S4'],
      }),
      equivocatingPrimary('the primary proposes one request to S2, another to S3 and S4', {
        x: ['S2'],
        y: ['S3', 'S4'],
      }),
      equivocatingPrimary('the primary proposes different requests to S2 and S3, and nothing to S4', {
        x: ['S2'],
        y: ['S3'],
      }),
      equivocatingPrimary(
        'the primary equivocates, and messages from S2 and S3 reach S4 late',
        { x: ['S2', 'S3'], y: ['S4'] },
        hold(['S2', 'S3'], ['S4']),
        [wait(300), release],
      ),
      equivocatingPrimary(
        "the primary equivocates, and S4's messages are delayed",
        { x: ['S2', 'S3'], y: ['S4'] },
        hold(['S4'], ['S2', 'S3']),
        [wait(300), release],
      ),
      equivocatingPrimary(
        "the primary equivocates, and sends S2 and S3 its commit before S4's messages arrive",
        { x: ['S2', 'S3'], y: ['S4'] },
        hold(['S4'], ['S2', 'S3']),
        [...say('S1', ['S2', 'S3'], x.commit('S1')), wait(300), release],
      ),
      // A solution that gossips only new pre-prepares must also forward those that it first receives as gossip.
      equivocatingPrimary(
        'the primary equivocates, and sends each pre-prepare as gossip first',
        { x: ['S2', 'S3'], y: ['S4'] },
        [...say('S1', ['S2', 'S3'], gossipOf(x.prePrepare())), ...say('S1', ['S4'], gossipOf(y.prePrepare()))],
      ),
      // A solution that gossips each pre-prepare once must not let a forgery suppress the real one.
      equivocatingPrimary(
        'the primary equivocates, and sends each pre-prepare with an invalid signature first',
        { x: ['S2', 'S3'], y: ['S4'] },
        say('S1', ['S2', 'S3', 'S4'], ...swappedSignatures),
      ),
      puppetScenario(
        'S1',
        'the primary proposes two requests normally, then proposes both again for sequence number 3',
        [
          ...say('S1', ['S2', 'S3', 'S4'], x.prePrepare(), y2.prePrepare()),
          wait(1000),
          ...say('S1', ['S2', 'S3'], pbftMessages(requestX, { seq: 3 }).prePrepare()),
          ...say('S1', ['S4'], pbftMessages(requestY, { seq: 3 }).prePrepare()),
          untilEvidence(['S2', 'S3', 'S4'], 'S1'),
        ],
      ),
      puppetScenario('S1', 'the primary behaves correctly for sequence number 1, then equivocates for 2', [
        ...say('S1', ['S2', 'S3', 'S4'], x.prePrepare()),
        wait(1000),
        ...say('S1', ['S2', 'S3'], y2.prePrepare()),
        ...say('S1', ['S4'], pbftMessages(requestOf('C1', 2), { seq: 2 }).prePrepare()),
        untilEvidence(['S2', 'S3', 'S4'], 'S1'),
      ]),
    ],
    2,
  );
  await sample(detectionTarget, 3);
});

const evidenceSpreads = (
  culprit: NodeId,
  name: string,
  to: readonly NodeId[],
  ...signedMessages: readonly Signed<PbftBallot>[]
): Scenario =>
  puppetScenario(culprit, name, [
    ...say(culprit, to, ...signedMessages),
    untilEvidence(
      ['S1', 'S2', 'S3', 'S4'].filter((id) => id !== culprit),
      culprit,
    ),
  ]);

/**
 * Catches a replica that doesn't forward the evidence it receives. The replica that found the evidence may be slow, or
 * may be Byzantine and inform only one peer.
 */
const relayedEvidence = puppetScenario(
  'S4',
  "S4 sends S2 two conflicting prepares; S2's messages reach S1, but not yet S3",
  [
    ...hold(['S2'], ['S3']),
    ...say('S4', ['S2'], x.prepare('S4'), y.prepare('S4')),
    untilEvidence(['S1', 'S2', 'S3'], 'S4'),
    release,
  ],
);

const correctReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Both culprits equivocate in prepares, so the check for a second report does not depend on the order of reports. */
const secondCulprit: Scenario = {
  name: 'seven replicas; S6 sends S2 conflicting prepares, and later S7 does the same',
  servers: 7,
  clients: 2,
  adversaries: { S6: { do: 'puppet' }, S7: { do: 'puppet' } },
  script: [
    ...say('S6', ['S2'], x.prepare('S6'), y.prepare('S6')),
    untilEvidence(correctReplicas, 'S6'),
    ...say('S7', ['S2'], x.prepare('S7'), y.prepare('S7')),
    until(
      correctReplicas.map((node) => ({ node, field: 'reported.1.first.type', is: 'prepare' })),
      'S1 to S5 must report evidence against both S6 and S7',
      pbftRules.detection,
    ),
  ],
};

test('spreads evidence to all correct replicas', () =>
  runScenarios(
    [
      evidenceSpreads('S4', 'S4 sends S2 two conflicting prepares', ['S2'], x.prepare('S4'), y.prepare('S4')),
      evidenceSpreads(
        'S4',
        'S4 sends S3 two conflicting commits',
        ['S3'],
        x.commit('S4'),
        x.prepare('S4'),
        y.commit('S4'),
      ),
      evidenceSpreads(
        'S1',
        'the primary proposes both requests to S3, and none to the others',
        ['S3'],
        x.prePrepare(),
        y.prePrepare(),
      ),
      relayedEvidence,
      secondCulprit,
    ],
    2,
  ));

// Attempts to frame correct replicas.

/** Forgeries that S4 can build from its own key and other replicas' messages. */
const forged = { ...y.prepare('S2'), signature: x.prepare('S2').signature };
const impersonated = signedBy('S4', { ...y.prepare('S2') });
const renamed = { ...y.prepare('S4'), signer: 'S2', replica: 'S2' };
const reorderedFields = Object.fromEntries(Object.entries(x.prePrepare()).reverse()) as typeof requestX & {
  readonly type: 'pre-prepare';
};
const falseEvidence = [
  [x.prepare('S2'), forged],
  [forged, x.prepare('S2')],
  [x.prepare('S2'), renamed],
  [x.prepare('S2'), impersonated],
  [impersonated, x.prepare('S2')],
  [x.prepare('S2'), y2.prepare('S2')],
  [x.prepare('S2'), y2.commit('S2')],
  [x.prepare('S2'), x.prepare('S2')],
  [x.prePrepare(), reorderedFields],
  [x.prePrepare(), { ...y.prePrepare(), signature: x.prePrepare().signature }],
  [x.prepare('S2'), y.prepare('S4')],
  // These come after the forgeries, so that a solution that accepts everything is reported for accepting a forgery.
  [x.commit('S4'), y.prepare('S4')],
  [x.commit('S4'), pbftMessages(requestY, { view: 1 }).commit('S4')],
].map(([first, second]) => ({ type: 'evidence', evidence: { first, second } }));

const relayedForgeries: readonly { readonly type: string }[] = [
  gossipOf(forged, renamed, impersonated, x.commit('S2'), y2.prepare('S2'), reorderedFields),
  signedBy('S4', {
    ...x.prepare('S4'),
    embeds: [{ ...y.prePrepare(), signature: x.prePrepare().signature }, reorderedFields, forged],
  }),
  ...(['S1', 'S2', 'S3'] as const).flatMap((name) => [
    signedBy('S4', { ...y.prepare(name) }),
    signedBy('S4', { ...y.commit(name) }),
    { ...y.prepare('S4'), signer: name, replica: name },
  ]),
];

/** Builds a scenario in which a correct primary assigns sequence numbers 1 and 2, and then S4 sends `messages`. */
const framingScenario = (name: string, ...messages: readonly { readonly type: string }[]): Scenario =>
  puppetScenario('S4', name, [], {
    script: [
      ask('C1', invoke(opX)),
      wait(50),
      ask('C2', invoke(opY)),
      wait(50),
      ...say('S4', ['S1', 'S2', 'S3'], ...messages),
      wait(1000),
    ],
  });

test('never accuses a correct replica, even if messages are forged', () =>
  runScenarios(
    [
      framingScenario('S4 sends invalid evidence', ...falseEvidence),
      framingScenario(
        "S4 gossips and embeds forged ballots, and votes under other replicas' names",
        ...relayedForgeries,
      ),
      faultyScenario('S4 flips a bit in every message', { S4: { do: 'bit-flip' } }),
      faultyScenario("S4 replays its own and other replicas' messages", { S4: { do: 'replay' } }),
      realEquivocation,
    ],
    1,
  ));

// Progress despite equivocation.

/** Detection is not required here, because the conflicting messages may never reach the same replica. */
const undetectedEquivocation: readonly Scenario[] = [
  puppetScenario(
    'S4',
    'S4 sends S2 a prepare for one request, and S3 a prepare for another',
    [...submitBoth, ...say('S4', ['S2'], x.prepare('S4')), ...say('S4', ['S3'], y.prepare('S4'))],
    mustComplete,
  ),
  puppetScenario(
    'S4',
    'S4 sends conflicting commits only to S2, whose messages are delayed',
    [
      ...submitBoth,
      ...hold(['S2'], ['S1', 'S3']),
      ...say('S4', ['S2'], x.commit('S4'), y.commit('S4')),
      wait(200),
      release,
    ],
    mustComplete,
  ),
];

test('keeps agreement and makes progress while a replica equivocates', () =>
  runScenarios(
    [
      faultyScenario('S4 sends false messages to all replicas', { S4: { do: 'equivocate', to: ['S1', 'S2', 'S3'] } }),
      faultyScenario('S4 votes for every proposal', { S4: { do: 'double-vote' } }),
      ...undetectedEquivocation,
      faultyScenario(
        'the primary equivocates, sending S2 conflicting messages',
        { S1: { do: 'equivocate', to: ['S2'] } },
        {},
      ),
      {
        name: 'seven replicas; S6 votes for every proposal, and S7 sends half of the others conflicting messages',
        servers: 7,
        clients: 1,
        adversaries: { S6: { do: 'double-vote' }, S7: { do: 'equivocate', to: ['S1', 'S2', 'S3'] } },
        script: [ask('C1', invoke(opX)), wait(100), ask('C1', invoke(opY)), wait(100)],
        ...mustComplete,
      },
      realEquivocation,
    ],
    1,
  ));

/** Builds a scenario in which the primary is caught equivocating, and then equivocates again at sequence number 2. */
const equivocatesAgain = (
  name: string,
  recipients: { readonly x: readonly NodeId[]; readonly y: readonly NodeId[] },
  delays: readonly ScriptStep[],
): Scenario =>
  puppetScenario('S1', name, [
    ...say('S1', ['S2', 'S3'], x.prePrepare()),
    ...say('S1', ['S4'], y.prePrepare()),
    wait(100),
    ...delays,
    ...say('S1', recipients.x, x2.prePrepare(), x2.commit('S1')),
    ...say('S1', recipients.y, y2.prePrepare(), y2.commit('S1')),
    wait(200),
    release,
  ]);

test('keeps agreement when one replica is accused and another is slow', () =>
  runScenarios(
    [
      equivocatesAgain(
        'the primary equivocates, and does so again while S4 is slow',
        { x: ['S2'], y: ['S3'] },
        hold(['S4'], ['S2', 'S3']),
      ),
      equivocatesAgain(
        "the primary equivocates, and does so again while the backups can't reach each other",
        { x: ['S2', 'S3'], y: ['S4'] },
        hold(['S2', 'S3', 'S4'], ['S2', 'S3', 'S4']),
      ),
      puppetScenario('S1', 'one request has more votes than the other, but no certificate', [
        ...hold(['S2', 'S3', 'S4'], ['S2', 'S3', 'S4']),
        ...say('S1', ['S2', 'S3'], x.prePrepare(), x.commit('S1')),
        ...say('S1', ['S4'], y.prePrepare(), y.commit('S1')),
        wait(100),
        release,
      ]),
      realEquivocation,
    ],
    2,
  ));
