import { allHoldEntry1, ask, connect, raftRules, say, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep, Simulated } from '#harness/suite';
import type { Command, Index, Plain } from '#tasks/task-04-state-machine';
import { cas, get, set } from './calls.ts';

export const { until, elect } = stepsWithin(1500);

export const threeServers = ['S1', 'S2', 'S3'];

/** Waits until lastApplied equals `index` on all of `nodes`. */
export const haveApplied = (nodes: readonly string[], index: Index): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'lastApplied', is: index })),
    `${nodes.join(', ')} must apply exactly the entries up to ${index}`,
    raftRules.applying,
  );

/** An unknown operation on one of the keys that the cluster tests use. */
export const unknownIncrement = { op: 'increment', key: '9', value: 1 } as unknown as Command;

/** Generates a mix of operations, some of which fail, on keys that plain objects tend to mishandle. */
export function edgeCaseCommand(count: number): object {
  const key = ['10', '9', '__proto__', 'constructor', ''][count % 5] as string;
  const value: Plain = count % 3 === 0 ? { n: count, in: { key } } : count % 2 === 0 ? [count] : count;
  const commands: readonly Command[] = [
    set(key, value),
    cas(key, value, { n: count }),
    set(key, count),
    cas(key, count - 4, { from: count }),
    get(key),
    { op: 'delete', key },
    unknownIncrement,
  ];
  return { command: commands[(count * 3) % commands.length] };
}

/**
 * Builds a scenario in which commands commit in quick succession while `makeSlow` delays each server's state machine or
 * disk.
 */
export const slowScenario = (name: string, makeSlow: (node: string) => ScriptStep): Scenario => ({
  ...allHoldEntry1(threeServers),
  name,
  script: [
    ...elect('S1', 2),
    ask('S1', { command: set('k', 'k') }),
    haveApplied(threeServers, 2),
    ...threeServers.map(makeSlow),
    ask('S1', { command: cas('k', 'k', 1) }),
    wait(15),
    ask('S1', { command: cas('k', 1, 2) }),
    wait(15),
    ask('S1', { command: cas('k', 2, 3) }),
    haveApplied(threeServers, 5),
    ask('S1', { command: get('k') }),
    haveApplied(threeServers, 6),
  ],
});

/**
 * Builds a simulation that commits `length` entries at once. One call of applyCommitted must apply them all, because no
 * further call follows.
 */
export function backlogSimulation(length: number): Simulated {
  const log = Array.from({ length }, (_, i) => ({ term: 1, command: set('k', i) }));
  const message = {
    type: 'AppendEntries',
    term: 1,
    leaderId: 'S1',
    prevLogIndex: length,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: length,
  };
  return {
    scenario: {
      name: `S2 restarts, learns that entries 1 to ${length} are committed, and then is isolated`,
      servers: 2,
      manualTimers: ['election'],
      start: { S1: { currentTerm: 1, log }, S2: { currentTerm: 1, log } },
      script: [
        connect(['S2']),
        ...say('S1', ['S2'], message),
        stepsWithin(60_000).until(
          [{ node: 'S2', field: 'lastApplied', is: length }],
          'S2 must apply all committed entries without a further message',
          raftRules.applying,
        ),
      ],
    },
    checkers: ['APPLY-ORDER'],
    seeds: 1,
  };
}
