import { ask, faultsRules, invoke, onlyHears, propose, putOp, timeout, wait } from '#harness/suite';
import type { ScriptStep, ToleranceCase, ViolationCase } from '#harness/suite';
import type { Behaviour, NodeId } from '#tasks/task-16-byzantine-faults';

/** Fires the election timer and waits briefly, whether or not the server wins. */
export const campaign = (node: NodeId): readonly ScriptStep[] => [timeout(node, 'election'), wait(60)];

/** C1 and C2 propose different values, and the only acceptor that both reach is S3. */
export const twoValues: readonly ScriptStep[] = [
  onlyHears(['S1', 'S2', 'S3'], { C1: ['S1', 'S3'], C2: ['S2', 'S3'] }),
  ask('C1', propose('a')),
  wait(60),
  ask('C2', propose('b')),
  wait(60),
  timeout('C2', 'retry'),
  wait(60),
];

interface ViolationExample extends Pick<ViolationCase, 'breaks'> {
  readonly name: string;
  readonly behaviour: Behaviour;
  readonly script: readonly ScriptStep[];
}

/** S3, one of three servers, has `behaviour`. The script must then violate the property `breaks`. */
export const violationCase = ({ name, behaviour, script, breaks }: ViolationExample): ViolationCase => ({
  breaks,
  rule: faultsRules.shells,
  seeds: 1,
  scenario: { name: `${behaviour.do}: ${name}`, servers: 3, adversaries: { S3: behaviour }, script },
});

/**
 * Four PBFT replicas serve two clients over a network that reorders and duplicates messages, but loses none. `node` has
 * `behaviour`, which `duty` describes.
 */
export const toleranceCase = (duty: string, behaviour: Behaviour, node: NodeId = 'S4'): ToleranceCase => ({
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
