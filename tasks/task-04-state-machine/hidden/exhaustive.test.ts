import { explore, raftRules, test, type Explored } from '#harness/suite';
import type { AppendEntries, Command, Index, LogEntry } from '#tasks/task-04-state-machine';

const commands: readonly Command[] = [
  { op: 'put', key: 'k', value: 1 },
  { op: 'cas', key: 'k', expected: 1, value: 2 },
  { op: 'cas', key: 'k', expected: 1, value: 3 },
];
const log: LogEntry[] = commands.map((command) => ({ term: 1, command }));

/** Builds a heartbeat from the leader of term 1. */
const heartbeatWithCommit = (leaderCommit: Index): AppendEntries => ({
  type: 'AppendEntries',
  term: 1,
  leaderId: 'S1',
  prevLogIndex: 3,
  prevLogTerm: 1,
  entries: [],
  leaderCommit,
});

type AllowedAction = Explored['may'][number];

test('applies three entries in log order under every event order', () =>
  explore({
    name: 'S2 learns of three commits, one at a time; its state machine is slow, and it may crash once',
    servers: 3,
    start: { S2: { currentTerm: 1, log } },
    network: 'reordering',
    may: [
      ...[1, 2, 3].map((index): AllowedAction => ({
        do: 'inject',
        from: 'S1',
        to: 'S2',
        message: heartbeatWithCommit(index),
      })),
      ...['work 1', 'work 2', 'work 3'].map((timer): AllowedAction => ({ do: 'fire', nodes: ['S2'], timer })),
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart', nodes: ['S2'] },
    ],
    goals: [
      {
        node: 'S2',
        when: [{ field: 'lastApplied', is: 3 }],
        otherwise: 'S2 never reaches lastApplied 3',
        rule: raftRules.applying,
      },
    ],
    checkers: ['REPLIES', 'APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER'],
    statesMax: 20_000,
  }));
