import {
  simulate,
  simulateAll,
  simulationOf,
  type Configuration,
  type ConfigurationSpace,
  type Scenario,
} from '#harness/suite';
import type { KvOperation, NodeId } from '#tasks/electives/whole-raft';
import { driven, Driver, PROGRESS_MS, type Steps, type TraceEvent } from './driver.ts';

/** Raft's invariants come first, because a violation of one of them is the root cause. */
export const checkers = [
  'REPORTED-TERM',
  'ELECTED',
  'REPORTED-VOTERS',
  'REPORTED-ES',
  'REPORTED-SMS',
  'REPORTED-ORDER',
  'REPORTED-COMMIT',
  'SAME-RESULT',
  'LIN',
] as const;
/** From step 3 on, a committed entry must also be on disk. */
export const checkersWithDisks = checkers.flatMap((name) =>
  name === 'REPORTED-COMMIT' ? (['REPORTED-DISKS', 'REPORTED-STORED'] as const) : name,
);

export const read = (key = 'x'): KvOperation => ({ type: 'read', key });
export const write = (value: number | string, key = 'x'): KvOperation => ({ type: 'write', key, value });
export const cas = (from: number | string, to: number | string, key = 'x'): KvOperation => ({
  type: 'cas',
  key,
  from,
  to,
});

/** The length of the values in step 5, which the lesson states. */
const LARGE_VALUE_LENGTH = 1000;
export const largeValue = (n: number): string => `${n}`.padEnd(LARGE_VALUE_LENGTH, '.');
/** This many large entries exceed the lesson's limit on a disk, so every correct design takes a snapshot during them. */
export const WRITES_PER_SNAPSHOT = 42;

/** Settings of the workbook's client (grader/protocols/whole-raft/client.ts). */
export interface ClientSettings {
  readonly retries?: boolean;
  readonly attemptsMax?: number;
  readonly timeoutMs?: number;
}

export function clientsWith(count: number, settings: ClientSettings): Pick<Scenario, 'clients' | 'start'> {
  const ids: readonly NodeId[] = Array.from({ length: count }, (_, i) => `C${i + 1}`);
  return { clients: count, start: Object.fromEntries(ids.map((id) => [id, { ...settings }])) };
}

/** Ends a run: all faults heal, a final write must reach every server, and every client must read both keys. */
export const finalPhase = { settleWithinMs: PROGRESS_MS, mustAnswer: true, stabilizes: true } as const;

/** Before step 4, servers have no sessions, so a client must not resend a request unless that is harmless. */
export const withoutRetries = { ...clientsWith(2, { retries: false }), ...finalPhase } as const;
export const withRetries = { clients: 2, ...finalPhase } as const;

/**
 * Builds a scenario of three servers, unless `options` says otherwise. Its situation is that all of the script's
 * assumptions hold in the same run. They are kept beside the trace, because a note would change the run's hash.
 */
export function scripted(name: string, options: Partial<Scenario>, script: (driver: Driver) => Steps): Scenario {
  const missedByTrace = new WeakMap<readonly TraceEvent[], readonly string[]>();
  const situation = {
    text: name,
    isReached(events: readonly TraceEvent[]): boolean {
      const [missed] = missedByTrace.get(events) ?? [name];
      // `dev check` reads the text afterwards, so that it reports the assumption that failed.
      situation.text = missed ?? name;
      return missed === undefined;
    },
  };
  const reactions = driven((driver) => {
    missedByTrace.set(driver.run.events, driver.missed);
    return script(driver);
  });
  return { name, servers: 3, ...options, situations: [situation], reactions };
}

export function runAll(seeds: number, ...scenarios: readonly Scenario[]): Promise<void> {
  return simulateAll({ scenarios, checkers, seeds });
}

export async function runConfigurations(
  space: ConfigurationSpace,
  seeds: number,
  configurations: readonly Configuration[],
): Promise<void> {
  for (const configuration of configurations) await simulate({ ...simulationOf(space, configuration), seeds });
}
