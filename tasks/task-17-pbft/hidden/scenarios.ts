import { ask, invoke, pbftMessages, pbftRules, putOp, requestOf, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-17-pbft';

export const { until } = stepsWithin(5000);

type Adversaries = NonNullable<Scenario['adversaries']>;
type Behaviour = Adversaries[NodeId];

/**
 * Two clients send requests over a network that reorders and duplicates. It loses nothing, because replicas do not
 * retransmit.
 */
export const underLoad: Omit<Scenario, 'name' | 'servers'> = {
  clients: 2,
  network: { duplication: 0.1, late: 0.2, lateMsMax: 150 },
  faults: { kinds: [], episodes: 0, forMs: 200 },
  workload: { everyMs: 80, command: (count) => invoke(putOp(count % 3 === 0 ? 'x' : 'y', count)) },
};

/** Requires every request to be answered once the load ends. */
export const mustComplete: Partial<Scenario> = { settleWithinMs: 8000, mustAnswer: true };

const behaviourDescriptions: Readonly<Record<Behaviour['do'], string>> = {
  'silent': 'is silent',
  'selective': 'sends only to S2',
  'delay': 'is slow',
  'equivocate': 'equivocates, sending S2 conflicting messages',
  'forge-ack': 'forges acknowledgements',
  'double-vote': 'votes for every proposal',
  'impersonate': "votes under other replicas' names",
  'bit-flip': 'flips a bit in every message',
  'replay': "replays its own and other replicas' messages",
  'puppet': 'is controlled by an attacker',
};

/** Builds a scenario of four replicas under load, in which `node` has `behaviour`. */
export const faultyScenario = (node: NodeId, behaviour: Behaviour, overrides: Partial<Scenario> = {}): Scenario => ({
  ...underLoad,
  name: `four replicas; ${node} ${behaviourDescriptions[behaviour.do]}`,
  servers: 4,
  adversaries: { [node]: behaviour },
  ...overrides,
});

export const untilExecuted = (nodes: readonly NodeId[], count: number): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'lastExecuted', atLeast: count })),
    `${nodes.join(', ')} must execute the requests up to sequence number ${count}`,
    pbftRules.progress,
  );

/** Builders of the messages for the two requests of `puppetScenario`, both with sequence number 1. */
export const [x, y] = [
  pbftMessages(requestOf('C1', 1, putOp('x', 'a'))),
  pbftMessages(requestOf('C2', 1, putOp('x', 'b'))),
];

export const primary = 'S1';

/** Builds a scenario in which two clients send a request each, and the primary sends only the messages in `script`. */
export const puppetScenario = (name: string, script: readonly ScriptStep[]): Scenario => ({
  name,
  servers: 4,
  clients: 2,
  adversaries: { S1: { do: 'puppet' } },
  script: [ask('C1', invoke(putOp('x', 'a'))), ask('C2', invoke(putOp('x', 'b'))), wait(20), ...script, wait(200)],
});
