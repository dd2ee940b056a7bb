import { invoke, pbftMessages, pbftRules, putOp, requestOf, signedBy } from '#harness/suite';
import { ask, release, say, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-18-equivocation';
import type { Ballot } from './calls.ts';

type Behaviour = NonNullable<Scenario['adversaries']>[NodeId];

export const checkers = ['NO-EQUIV', 'ACCURACY', 'PREP-AGREE', 'BFT-AGREE', 'EXECUTION', 'BFT-RESULT'] as const;

/** The task allows a timer of up to five seconds, which may delay evidence at each replica in turn. */
const AUDIT_MS_MAX = 5000;
export const { until } = stepsWithin(8 * AUDIT_MS_MAX);

export const untilEvidence = (nodes: readonly NodeId[], culprit: NodeId): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'reported.0.first.signer', is: culprit })),
    `${nodes.join(', ')} must report evidence against ${culprit}`,
    pbftRules.detection,
  );

/**
 * Two clients send requests over a network that reorders and duplicates. It loses nothing, because replicas do not
 * retransmit.
 */
export const underLoad: Omit<Scenario, 'name' | 'servers'> = {
  clients: 2,
  network: { duplication: 0.1, late: 0.2, lateMsMax: 150 },
  faults: { kinds: [], episodes: 0, forMs: 160 },
  workload: { everyMs: 80, command: (count) => invoke(putOp(count % 3 === 0 ? 'x' : 'y', count)) },
};

/** Requires every request to be answered once the load or the script ends. */
export const mustComplete: Partial<Scenario> = { settleWithinMs: 8000, mustAnswer: true };

/** Builds a scenario of four replicas under load. By default, every request must be answered. */
export const faultyScenario = (
  name: string,
  adversaries: Readonly<Record<NodeId, Behaviour>>,
  overrides: Partial<Scenario> = mustComplete,
): Scenario => ({ ...underLoad, name: `four replicas; ${name}`, servers: 4, adversaries, ...overrides });

export const [opX, opY] = [putOp('x', 'a'), putOp('x', 'b')];
export const [requestX, requestY] = [requestOf('C1', 1, opX), requestOf('C2', 1, opY)];

/** Builders of the votes for those two requests at sequence number 1. */
export const [x, y] = [pbftMessages(requestX), pbftMessages(requestY)];

/** Builders of their votes at sequence number 2. */
export const [x2, y2] = [pbftMessages(requestX, { seq: 2 }), pbftMessages(requestY, { seq: 2 })];

/**
 * Builds a scenario in which `node` sends only scripted messages. The requests are signed in advance, so no client has
 * to submit them.
 */
export const puppetScenario = (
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
export const realEquivocation = puppetScenario('S4', 'S4 sends two conflicting prepares to all other replicas', [
  ...say('S4', ['S1', 'S2', 'S3'], x.prepare('S4'), y.prepare('S4')),
  untilEvidence(['S1', 'S2', 'S3'], 'S4'),
]);

/** The backups that get the pre-prepare for request X, and those that get the one for Y. */
interface Recipients {
  readonly x: readonly NodeId[];
  readonly y: readonly NodeId[];
}

interface Equivocation {
  readonly name: string;
  /** The steps before and after the two pre-prepares. */
  readonly before?: readonly ScriptStep[];
  readonly recipients: Recipients;
  readonly after?: readonly ScriptStep[];
}

/** Builds a scenario in which the primary proposes both requests for sequence number 1. Every backup must report it. */
export const equivocatingPrimary = ({ name, before = [], recipients, after = [] }: Equivocation): Scenario =>
  puppetScenario('S1', name, [
    ...before,
    ...say('S1', recipients.x, x.prePrepare()),
    ...say('S1', recipients.y, y.prePrepare()),
    ...after,
    untilEvidence(['S2', 'S3', 'S4'], 'S1'),
  ]);

interface SecondEquivocation {
  readonly name: string;
  /** Holds messages back until 200 ms after the second equivocation. */
  readonly delays: readonly ScriptStep[];
  readonly recipients: Recipients;
}

/** Builds a scenario in which the primary is caught equivocating, and then equivocates again at sequence number 2. */
export const equivocatesAgain = ({ name, delays, recipients }: SecondEquivocation): Scenario =>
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

interface DirectConflict {
  readonly name: string;
  readonly culprit: NodeId;
  readonly to: readonly NodeId[];
  readonly votes: readonly Ballot[];
}

/** Builds a scenario in which `culprit` sends conflicting votes only to `to`. Every other replica must report it. */
export const evidenceSpreads = ({ name, culprit, to, votes }: DirectConflict): Scenario =>
  puppetScenario(culprit, name, [
    ...say(culprit, to, ...votes),
    untilEvidence(
      ['S1', 'S2', 'S3', 'S4'].filter((id) => id !== culprit),
      culprit,
    ),
  ]);

export const gossipOf = (
  ...relayed: readonly object[]
): { readonly type: string; readonly ballots: readonly object[] } => ({
  type: 'gossip',
  ballots: relayed,
});

/** The two pre-prepares, each with the other's signature. */
export const swappedSignatures = [
  { ...x.prePrepare(), signature: y.prePrepare().signature },
  { ...y.prePrepare(), signature: x.prePrepare().signature },
];

/** Forgeries that S4 can build from its own key and other replicas' messages. */
const forged = { ...y.prepare('S2'), signature: x.prepare('S2').signature };
const impersonated = signedBy('S4', { ...y.prepare('S2') });
const renamed = { ...y.prepare('S4'), signer: 'S2', replica: 'S2' };
const reorderedFields = Object.fromEntries(Object.entries(x.prePrepare()).reverse()) as typeof requestX & {
  readonly type: 'pre-prepare';
};

/** Notices whose two votes prove no equivocation. */
export const falseEvidence = [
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

/** Forgeries that arrive as gossip, embedded in a vote, or as votes in other replicas' names. */
export const relayedForgeries: readonly { readonly type: string }[] = [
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
export const framingScenario = (name: string, ...messages: readonly { readonly type: string }[]): Scenario =>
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
