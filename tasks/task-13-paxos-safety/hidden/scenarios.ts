import { paxosHistory, propose, traces, type Scenario, type Simulated } from '#harness/suite';
import type { PaxosTrace } from '#tasks/task-13-paxos-safety';

const checkers = ['PAXOS-DUR', 'PROMISE-MONO', 'ONE-VALUE', 'P2C', 'AGREE'] as const satisfies Simulated['checkers'];

/** Competing proposers, message loss and crashes produce histories with many ballots and adopted values. */
const randomFaults = (servers: number): Scenario => ({
  name: `${servers} acceptors, three proposers, lost messages and crashes`,
  servers,
  clients: 3,
  network: { loss: 0.2, duplication: 0.2, late: 0.2, lateMsMax: 300 },
  faults: { kinds: ['crash', 'client-crash', 'slow-disk'], episodes: 4, forMs: 1200 },
  workload: { everyMs: 120, command: (count) => propose(`v${count}`) },
  settleWithinMs: 10_000,
});

/** Runs the reference nodes, and returns five histories with three acceptors and three with five. */
export const recordHistories = async (): Promise<readonly PaxosTrace[]> => {
  const runsOfThree = await traces({ scenario: randomFaults(3), checkers, seeds: 5 });
  const runsOfFive = await traces({ scenario: randomFaults(5), checkers, seeds: 3 });
  return [...runsOfThree, ...runsOfFive].map(paxosHistory);
};
