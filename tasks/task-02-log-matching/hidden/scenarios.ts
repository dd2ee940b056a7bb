import { allHoldEntry1, ask, connect, crash, hold, inOrder, logOf, note, put, release } from '#harness/suite';
import { say, slowDisk, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { AppendEntries } from '#tasks/task-02-log-matching';

export const { until, elect } = stepsWithin(1500);

/** S2 receives a message with two entries before an earlier message with only one. */
export const shorterMessageLast: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3']),
  name: 'the shorter of two messages arrives last',
  situations: [
    inOrder(
      'S2 got entry 2 alone after entries 2 and 3',
      { node: 'S2', event: { message: { entries: { length: 2 } } } },
      { node: 'S2', event: { message: { prevLogIndex: 1, entries: { length: 1 } } } },
    ),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    connect(['S1', 'S2']),
    note('what S1 sends to S2 is held back: entry 2, then entries 2 and 3'),
    ...hold(['S1'], ['S2']),
    ask('S1', put('x')),
    wait(3),
    ask('S1', put('y')),
    wait(3),
    note('it arrives, the newest message first'),
    { do: 'release', order: 'newest-first' },
    until([{ node: 'S1', field: 'commitIndex', is: 3 }], 'S2 must confirm entry 3, so that S1 can commit it'),
    note('S1 crashes; of the two others, S2 has what was committed'),
    crash('S1'),
    connect(['S2', 'S3']),
    ...elect('S2', 3),
    wait(100),
  ],
};

/**
 * S1's stale message waits in a queue at S2 while S2 adopts S3's term. Catches code that queues messages and doesn't
 * recheck the term when it dequeues them.
 */
export const staleLeaderInQueue: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
  name: 'while S2 writes to disk, messages arrive from the new leader and then from the old leader',
  situations: [
    inOrder(
      "both leaders' messages arrived during S2's write",
      { node: 'S2', event: { from: 'S3', kind: 'message' }, isWriting: true },
      { node: 'S2', event: { from: 'S1', kind: 'message' }, isWriting: true },
    ),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    connect(['S1', 'S2']),
    note('S1 sends entry 2 of term 2 to S2, whose disk is slow; what S1 sends from now on is held back'),
    slowDisk('S2', 500),
    ask('S1', put('x')),
    wait(15),
    ...hold(['S1'], ['S2']),
    wait(60),
    note('S3 wins term 3 with S4 and S5, and sends another entry 2 to S2 and S4'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    ...elect('S3', 3),
    ...hold(['S3'], ['S2']),
    connect(['S1', 'S2'], ['S2', 'S3'], ['S3', 'S4']),
    ask('S3', put('y')),
    wait(60),
    note('S2 is still writing when all of that arrives, the oldest message last'),
    { do: 'release', order: 'newest-first' },
    slowDisk('S2', 0),
    { do: 'cut', links: ['S1', 'S2', 'S5'].map((to) => ['S3', to] as const) },
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      "S3's followers must confirm entry 2 of term 3, so that S3 can commit it",
    ),
    wait(30),
    note('S3 and S4 crash; of the others, S2 has what was committed'),
    crash('S3'),
    crash('S4'),
    connect(['S1', 'S2', 'S5']),
    ...elect('S2', 4),
    wait(60),
  ],
};

/**
 * Messages from the leaders of terms 2 and 3 reach S2 together. Catches code that awaits the write of term 2 and then
 * appends that leader's entries, although currentTerm is now 3.
 */
export const twoTermsAtOnce: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
  name: 'S2 receives entry 2 from the leaders of terms 2 and 3 at the same time',
  situations: [
    inOrder(
      "S3's entry arrived during the write for S1's",
      { node: 'S2', event: { from: 'S1', message: { entries: { length: 1 } } } },
      { node: 'S2', event: { from: 'S3', message: { entries: { length: 1 } } }, isWriting: true },
    ),
  ],
  script: [
    connect(['S1', 'S3', 'S4', 'S5']),
    ...elect('S1', 2),
    wait(20),
    note('S1 sends entry 2 of term 2 to S2 alone, and it is held back'),
    connect(['S3', 'S4', 'S5']),
    ask('S1', put('x')),
    wait(20),
    ...hold(['S1'], ['S2']),
    connect(['S1', 'S2']),
    wait(60),
    note('S3 wins term 3 with S4 and S5; its heartbeat to S2 is held back, and so is its own entry 2'),
    connect(['S3', 'S4', 'S5']),
    ...elect('S3', 3),
    wait(20),
    ...hold(['S3'], ['S2']),
    connect(['S2', 'S3'], ['S3', 'S4']),
    wait(60),
    ask('S3', put('y')),
    wait(60),
    note('all of that arrives, the oldest message first'),
    connect(['S1', 'S2'], ['S2', 'S3'], ['S3', 'S4']),
    release,
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      "S3's followers must confirm entry 2 of term 3, so that S3 can commit it",
    ),
    note('S3 and S4 crash; of the others, S2 has what was committed'),
    crash('S3'),
    crash('S4'),
    connect(['S1', 'S2', 'S5']),
    ...elect('S2', 4),
    wait(60),
  ],
};

/** Sends S2 one entry of the leader's own term. */
function injectEntry(leaderId: string, term: number, prevLogIndex: number, prevLogTerm: number): readonly ScriptStep[] {
  const entries = logOf(...Array<number>(prevLogIndex + 1).fill(term)).slice(-1);
  const message: AppendEntries = {
    type: 'AppendEntries',
    term,
    leaderId,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: 0,
  };
  return say(leaderId, ['S2'], message);
}

/**
 * Catches code that awaits between the consistency check and the append. During that await, another message replaces
 * the entry that passed the check.
 */
export const checkedEntryReplaced: Scenario = {
  name: "the leader of term 3 replaces S2's entry 2; at the same time, the leader of term 4 appends after the old entry 2",
  servers: 5,
  manualTimers: ['election'],
  start: {
    S1: { currentTerm: 4, log: logOf(1, 2, 4) },
    S2: { currentTerm: 2, log: logOf(1, 2) },
    S3: { currentTerm: 3, log: logOf(1, 3) },
    S4: { currentTerm: 4, log: logOf(1) },
    S5: { currentTerm: 4, log: logOf(1) },
  },
  script: [...injectEntry('S3', 3, 1, 1), ...injectEntry('S1', 4, 2, 2), wait(100)],
};
