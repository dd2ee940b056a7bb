import { inOrder, learns, onlyHears, propose } from '#harness/suite';
import { ask, crash, heal, hold, note, release, restart, slowDisk, timeout, wait } from '#harness/suite';
import type { Scenario, Simulated } from '#harness/suite';
import type { NodeId } from '#tasks/task-11-paxos-prepare';
import { threeAcceptors } from './calls.ts';

/**
 * The invariants of single-decree Paxos:
 * - BALLOT-UNIQUE: each ballot is used by one proposer, once.
 * - PAXOS-DUR: an acceptor persists a promise or a vote before it replies.
 * - PROMISE-MONO: an acceptor keeps its promises.
 * - ONE-VALUE: only one value is proposed under each ballot.
 * - P2C: a proposal needs promises from a majority, and a value that those promises allow.
 * - AGREE: only one value is chosen, and only a chosen value is learned.
 */
export const checkers = [
  'BALLOT-UNIQUE',
  'PAXOS-DUR',
  'PROMISE-MONO',
  'ONE-VALUE',
  'P2C',
  'AGREE',
] as const satisfies Simulated['checkers'];

/** Until step 6, an acceptor needn't persist its promise. So no acceptor may restart in runs with these checkers. */
export const checkersWithoutDurability = checkers.filter((id) => id !== 'PAXOS-DUR');

/** Three acceptors, and two proposers whose retry timers fire by themselves. */
export const automaticRetries = { servers: 3, clients: 2 } as const;
/** Likewise, but only the script fires a retry timer. */
export const manualRetries = { ...automaticRetries, manualTimers: ['retry'] } as const;

/** C1 crashes after emitting `afterEffects` effects, restarts, and proposes another value. */
export function crashWhileProposing(afterEffects: number): Scenario {
  return {
    ...manualRetries,
    name: `C1 gets a value to propose and crashes ${afterEffects} effects later`,
    script: [
      { do: 'crash', node: 'C1', afterEffects },
      ask('C1', propose('a')),
      wait(30),
      crash('C1'),
      restart('C1'),
      ask('C1', propose('b')),
      wait(200),
    ],
  };
}

/** S2 crashes `afterEffects` effects after C2 starts. It then receives C1's lower ballot. */
export function crashWhilePromising(afterEffects: number): Scenario {
  return {
    ...manualRetries,
    name: `S2 crashes ${afterEffects} effects after C2 gets a value to propose`,
    situations: [
      inOrder(
        "S2 got C1's prepare after its crash",
        { node: 'S2', kind: 'crash' },
        { node: 'S2', event: { from: 'C1', message: { type: 'prepare' } } },
      ),
    ],
    script: [
      note('C1 asks S1, S2 and S3, and what it sends to S2 is late'),
      ...hold(['C1'], ['S2']),
      onlyHears(threeAcceptors, { C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
      ask('C1', propose('a')),
      wait(30),
      { do: 'crash', node: 'S2', afterEffects },
      ask('C2', propose('b')),
      wait(50),
      crash('S2'),
      restart('S2'),
      note('S2 is back, and hears what C1 had sent'),
      release,
      wait(50),
      timeout('C1', 'retry'),
      timeout('C2', 'retry'),
      wait(50),
    ],
  };
}

/** Two prepares reach S2 while its disk is busy. The second may have the lower ballot. */
export function preparesDuringWrite(first: NodeId, second: NodeId): Scenario {
  return {
    ...manualRetries,
    name: `${first} and then ${second} get a value to propose; at first they reach only S2, whose disk is slow`,
    situations: [
      inOrder("a prepare arrived during S2's write", {
        node: 'S2',
        event: { message: { type: 'prepare' } },
        isWriting: true,
      }),
    ],
    script: [
      slowDisk('S2', 100),
      ...hold(['C1', 'C2'], ['S1', 'S3']),
      ask(first, propose('a')),
      wait(20),
      ask(second, propose('b')),
      wait(300),
      release,
      wait(300),
    ],
  };
}

/** S3 has not voted for the chosen value. If C2 counts S3's promise twice, it proposes another value. */
export const duplicatePromise: Scenario = {
  ...manualRetries,
  name: 'every message is duplicated, and at first C2 reaches only S3',
  network: { duplication: 1, lateMsMax: 10 },
  situations: [
    inOrder(
      'a reply to C2 was duplicated before S1 got its prepare',
      { what: 'doubled', to: 'C2' },
      { node: 'S1', event: { from: 'C2', message: { type: 'prepare' } } },
    ),
  ],
  script: [
    note('C1 has "a" chosen by S1 and S2'),
    onlyHears(threeAcceptors, { C1: ['S1', 'S2'] }),
    ask('C1', propose('a')),
    learns('C1', 'a'),
    note('what C2 sends to S1 and S2 is late'),
    ...hold(['C2'], ['S1', 'S2']),
    ask('C2', propose('b')),
    wait(40),
    release,
    wait(40),
    timeout('C2', 'retry'),
    wait(40),
  ],
};

/** C1 gets no reply at all, so it must retry without a nack. */
export const initiallyIsolated: Scenario = {
  ...automaticRetries,
  name: 'C1 reaches no acceptor at first, and then the partition heals',
  script: [onlyHears(threeAcceptors, { C1: [] }), ask('C1', propose('a')), wait(700), heal, learns('C1', 'a')],
};
