import type { Scenario, ScriptStep } from '../../harness/cluster/scenario.ts';
import { shuffled, type Random } from '../../harness/kernel/random.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { drawCluster, drawList } from '../../harness/suite/fuzz/generators.ts';
import { connect, note, wait } from '../../harness/suite/scenarios/script.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import { logOf, put, stepsWithin } from './script.ts';
import { raftRules } from './rules.ts';
import type { Index } from './state.ts';

/** One heartbeat interval, a reply that is already in flight, and a round trip. */
const COMMIT_DEADLINE_MS = 120;
/** A solution may replicate the commands of a burst one at a time. */
const ROUND_TRIP_MS = 25;

const { until, elect } = stepsWithin(30_000);

/**
 * Draws a run in which the leader always reaches a majority, for nodes without task 8's no-op. The leader must stay
 * leader, commit promptly and get every entry applied, both after bursts and after idle periods. A late commit is
 * reported under `rule`. Until the last commit, each state machine takes `workMs` to apply a command.
 */
export function drawStableLeader(random: Random, rule: Rule, workMs = 0): Scenario {
  const { servers, self: leader, peers } = drawCluster(random);
  const unreachable = shuffled(peers, random).slice(0, random.chance(0.7) ? peers.length >> 1 : 0);
  const healthy = servers.filter((id) => !unreachable.includes(id));
  const log = logOf(...Array<number>(random.pick([0, 1, 7, 7, 7, 7, 97, servers.length <= 3 ? 260 : 30])).fill(1));
  let lastIndex = log.length;
  const drawBurst = (): readonly ScriptStep[] => {
    const size = servers.length <= 3 && random.chance(0.15) ? 70 : random.pick([1, 1, 1, 2, 4, 12]);
    lastIndex += size;
    return [
      wait(random.pick([0, 20, 400, 1500]) + random.between(0, 50)),
      ...commitBurst(leader, size, lastIndex, rule),
    ];
  };
  const slowMachines = (byMs: number): readonly ScriptStep[] =>
    workMs === 0 ? [] : servers.map((node) => ({ do: 'slow-machine', node, byMs }));
  const outage = [
    ...(unreachable.length > 0 ? [note(`${unreachable.join(', ')} can no longer be reached`)] : []),
    connect(healthy),
  ];
  const bursts = [drawBurst(), ...drawList(random, 3, drawBurst)];
  return {
    name: `${leader} leads a cluster of ${servers.length}, and always reaches a majority`,
    servers: servers.length,
    messageLimitFactor: servers.length,
    start: Object.fromEntries(servers.map((id) => [id, { currentTerm: 1, log }])),
    script: [
      ...elect(leader, 2),
      wait(30),
      ...slowMachines(workMs),
      ...bursts.toSpliced(random.between(0, bursts.length - 1), 0, outage).flat(),
      ...slowMachines(0),
      until(
        healthy.map((node) => ({ node, field: 'lastApplied', atLeast: lastIndex })),
        `every server that ${leader} can reach must apply the entries up to ${lastIndex}`,
        raftRules.applying,
      ),
    ],
    settleWithinMs: 30_000,
    mustAnswer: true,
  };
}

function commitBurst(node: NodeId, size: number, lastIndex: Index, rule: Rule): readonly ScriptStep[] {
  const deadlineMs = COMMIT_DEADLINE_MS + (size - 1) * ROUND_TRIP_MS;
  return [
    {
      do: 'expect',
      all: [{ node, field: 'currentTerm', is: 2 }],
      otherwise: `${node} must stay in term 2 while it can reach a majority`,
      rule: raftRules.heartbeats,
    },
    ...Array.from({ length: size }, (_, i): ScriptStep => ({
      do: 'ask',
      node,
      message: put(`x${lastIndex - size + i + 1}`),
    })),
    stepsWithin(deadlineMs).until(
      [{ node, field: 'commitIndex', atLeast: lastIndex }],
      `${node} must commit entry ${lastIndex} within ${deadlineMs} ms while it can reach a majority`,
      rule,
    ),
  ];
}
