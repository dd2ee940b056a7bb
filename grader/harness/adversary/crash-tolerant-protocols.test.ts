import { describe, expect, test } from 'vitest';
import { paxosParts, referenceParts } from '../../testing/harness/reference-parts.ts';
import { checkersNamed } from '../protocol/registry.ts';
import { openLive } from '../cluster/live-node.ts';
import type { Scenario } from '../cluster/scenario.ts';
import { runScenario } from '../cluster/simulation.ts';
import type { Behaviour } from '../node/behaviour.ts';
import { paxosFactory } from '../../protocols/paxos/factory.ts';
import { propose } from '../../protocols/paxos/script.ts';
import type { Parts, NodeFactory } from '../protocol/node-factory.ts';
import { raftFactory } from '../../protocols/raft/factory.ts';
import { put } from '../../protocols/raft/script.ts';
import { wrapByzantine } from './byzantine-wrapper.ts';
import '../../protocols/index.ts';

/** Runs the script on three servers, with S3 following `behaviour`. Returns the id of the violated rule, if any. */
async function findViolatedRule(
  factory: NodeFactory,
  parts: Parts,
  rules: readonly string[],
  script: Scenario['script'],
  behaviour?: Behaviour,
): Promise<string | undefined> {
  const program = factory.programOf(parts);
  const run = await runScenario({
    scenario: {
      name: 'a liar among those who trust',
      servers: 3,
      clients: factory === paxosFactory ? 2 : 0,
      f: 1,
      manualTimers: ['election', 'retry'],
      ...(behaviour && { adversaries: { S3: behaviour } }),
      ...(script && { script }),
    },
    seed: 1,
    protocol: factory.view,
    checkers: checkersNamed(rules),
    open: (init) =>
      openLive(init.adversary ? wrapByzantine(program, init.adversary, factory.shell ?? {}) : program, init, []),
  });
  expect(run.error).toBeUndefined();
  return run.broken?.rule.id;
}

const raft = (
  rules: readonly string[],
  script: Scenario['script'],
  behaviour?: Behaviour,
): Promise<string | undefined> =>
  findViolatedRule(raftFactory, referenceParts as unknown as Parts, rules, script, behaviour);
const paxos = (script: Scenario['script'], behaviour?: Behaviour): Promise<string | undefined> =>
  findViolatedRule(paxosFactory, paxosParts as unknown as Parts, ['AGREE'], script, behaviour);

const wait = { do: 'wait', ms: 60 } as const;

describe('one Byzantine server out of three breaks crash-tolerant protocols', () => {
  test('a double vote elects two leaders in one term', async () => {
    const script: Scenario['script'] = [
      {
        do: 'connect',
        groups: [
          ['S1', 'S3'],
          ['S2', 'S3'],
        ],
      },
      { do: 'timeout', node: 'S1', timer: 'election' },
      wait,
      { do: 'timeout', node: 'S2', timer: 'election' },
      wait,
    ];
    expect(await raft(['ES'], script, { do: 'double-vote' })).toBe('ES');
    expect(await raft(['ES'], script)).toBeUndefined();
  });

  test('a forged acknowledgement loses a committed entry', async () => {
    const script: Scenario['script'] = [
      { do: 'connect', groups: [['S1', 'S3'], ['S2']] },
      { do: 'timeout', node: 'S1', timer: 'election' },
      wait,
      { do: 'ask', node: 'S1', message: put('x') },
      { do: 'wait', ms: 200 },
      { do: 'connect', groups: [['S1'], ['S2', 'S3']] },
      { do: 'timeout', node: 'S2', timer: 'election' },
      wait,
      { do: 'timeout', node: 'S2', timer: 'election' },
      wait,
    ];
    expect(await raft(['LC'], script, { do: 'forge-ack' })).toBe('LC');
    expect(await raft(['LC'], script)).toBeUndefined();
  });

  test('an equivocating leader causes different entries to be applied at one index', async () => {
    const script: Scenario['script'] = [
      { do: 'timeout', node: 'S3', timer: 'election' },
      wait,
      { do: 'ask', node: 'S3', message: put('x') },
      { do: 'wait', ms: 400 },
    ];
    expect(await raft(['SMS'], script, { do: 'equivocate', to: ['S2'] })).toBe('SMS');
    expect(await raft(['SMS'], script)).toBeUndefined();
  });

  test('a promise that hides an accepted value causes two values to be chosen', async () => {
    const linksBetween = (proposer: string, acceptor: string) =>
      [
        [proposer, acceptor],
        [acceptor, proposer],
      ] as const;
    const script: Scenario['script'] = [
      { do: 'cut', links: [...linksBetween('C1', 'S2'), ...linksBetween('C2', 'S1')] },
      { do: 'ask', node: 'C1', message: propose('a') },
      wait,
      { do: 'ask', node: 'C2', message: propose('b') },
      wait,
      { do: 'timeout', node: 'C2', timer: 'retry' },
      wait,
    ];
    expect(await paxos(script, { do: 'double-vote' })).toBe('AGREE');
    expect(await paxos(script, { do: 'forge-ack' })).toBe('AGREE');
    expect(await paxos(script)).toBeUndefined();
  });
});
