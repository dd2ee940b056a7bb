// Scenarios in which each write of a proposer or an acceptor is the last before a crash.

import { crashesAfterWrites, learns, onlyHears, paxosRules } from '#harness/suite';
import { propose, requireProgress, simulateAll, traces } from '#harness/suite';
import { ask, crash, timeout, wait } from '#harness/suite';
import type { Scenario, Simulated } from '#harness/suite';
import { threeAcceptors } from './calls.ts';

type Checkers = Simulated['checkers'];

/** S2 is the only acceptor that all proposers reach. */
const competition: Scenario = {
  name: 'C2 proposes "a" to S1 and S2; then C1 proposes "b" to S2 and S3, and is told to retry',
  servers: 3,
  clients: 3,
  script: [
    onlyHears(threeAcceptors, { C1: ['S2', 'S3'], C2: ['S1', 'S2'], C3: ['S2', 'S3'] }),
    ask('C2', propose('a')),
    learns('C2', 'a'),
    ask('C1', propose('b')),
    wait(30),
    timeout('C1', 'retry'),
    learns('C1', 'a'),
  ],
};

async function crashAfterEachWrite(checkers: Checkers, plan: Parameters<typeof crashesAfterWrites>[2]): Promise<void> {
  const runs = await traces({ scenario: competition, checkers, seeds: 1 });
  await simulateAll({ scenarios: crashesAfterWrites(competition, runs, plan), checkers, seeds: 1 });
}

/** After its restart, C1 proposes a third value, and must learn the chosen one. */
export const crashProposerAfterEachWrite = (checkers: Checkers): Promise<void> =>
  crashAfterEachWrite(checkers, { node: 'C1', recovery: () => [ask('C1', propose('c')), learns('C1', 'a')] });

/** How long a proposer may take to learn a value once it can reach a majority. */
const STALL_MS = 60_000;

/** After the restart of S2, a new proposer must learn a value through it, without a further request. */
export const crashAcceptorAfterEachWrite = (checkers: Checkers): Promise<void> =>
  crashAfterEachWrite(checkers, {
    node: 'S2',
    *recovery(run) {
      yield* [crash('C1'), crash('C2'), ask('C3', propose('c'))];
      yield* requireProgress(run, {
        rule: paxosRules.progress,
        countMissing: () => (run.isFree('C3') ? 0 : 1),
        stallMs: STALL_MS,
        describeStall: () => ({
          summary: 'C3 never learns a chosen value, although it can reach a majority of the acceptors',
          expected: 'a proposer retries by itself until it has learned the chosen value',
          nodes: ['C3'],
        }),
      });
    },
  });
