// What the scenarios of all lesson steps share: settings, `scripted`, and the ways to run them.

import { ask, simulate, simulateAll, simulationOf, wait } from '#harness/suite';
import type { Configuration, ConfigurationSpace, Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { casOp, largeValue } from './calls.ts';
import { checkers, checkersWithDisks } from './checks.ts';
import { driven, Driver, PROGRESS_MS, type Reaction, type Steps, type TraceEvent } from './driver-scenarios.ts';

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

/** Lets a script finish many round trips within one election timeout. */
export const fastCluster = {
  network: { delayMsMin: 1, delayMsMax: 1 },
  disk: { writeMsMin: 0, writeMsMax: 1 },
} as const;

/** Long enough in a `fastCluster` for an answer, also from a server that works in ticks. */
export const ANSWER_MS = 25;
/** Longer than the time between two heartbeats. */
export const CONTACT_MS = 300;
/** Longer than the election timeout of a design that meets the lesson's deadlines. */
export const TIMEOUT_MS = 4000;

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

/** Runs each scenario with this many seeds, under all of `checkers`. */
export function runAll(seeds: number, ...scenarios: readonly Scenario[]): Promise<void> {
  return simulateAll({ scenarios, checkers, seeds });
}

/** Like `runAll`, but under `checkersWithDisks`. */
export function runWithDisks(seeds: number, ...scenarios: readonly Scenario[]): Promise<void> {
  return simulateAll({ scenarios, checkers: checkersWithDisks, seeds });
}

/** Runs each configuration with this many seeds, under the space's checkers. */
export async function runConfigurations(
  space: ConfigurationSpace,
  seeds: number,
  configurations: readonly Configuration[],
): Promise<void> {
  for (const configuration of configurations) await simulate({ ...simulationOf(space, configuration), seeds });
}

export type Envelope = Extract<Reaction, { do: 'deliver' }>['envelope'];

/** Withholds messages as they arrive, so that a script can deliver single ones, late or repeatedly. */
export class Gate {
  #withheld: Envelope[] = [];

  /** From now on, withholds the messages and replies for which `isOpen` is false. */
  *admit(isOpen: (from: NodeId, to: NodeId, envelope: Envelope) => boolean): Steps {
    const admits = (envelope: Envelope): boolean => {
      if (isOpen(envelope.from, envelope.to, envelope)) return true;
      this.#withheld.push(envelope);
      return false;
    };
    yield { do: 'filter', admits };
  }

  /** Admits only what passes between the server and one of its partners, and only while `isOpen`. */
  link(server: NodeId, partners: readonly NodeId[], isOpen: (to: NodeId) => boolean = () => true): Steps {
    return this.admit(
      (from, to) =>
        ((from === server && partners.includes(to)) || (to === server && partners.includes(from))) && isOpen(to),
    );
  }

  close(): Steps {
    return this.admit(() => false);
  }

  /**
   * Runs until something of the sender is withheld. Removes and returns its messages to the receivers, oldest first.
   */
  *take(sender: NodeId, receivers: readonly NodeId[], withinMs = 0): Steps<Envelope[]> {
    const isWanted = ({ from, to }: Envelope): boolean => from === sender && receivers.includes(to);
    yield { do: 'await', isReached: () => this.#withheld.some(isWanted), withinMs };
    // The rest of a broadcast arrives at the same instant.
    yield wait(0);
    const taken = this.#withheld.filter(isWanted);
    this.#withheld = this.#withheld.filter((envelope) => !isWanted(envelope));
    return taken;
  }

  /** Delivers the messages, and leaves time for the answers. */
  *deliver(envelopes: readonly Envelope[], thenMs = ANSWER_MS): Steps {
    for (const envelope of envelopes) yield { do: 'deliver', envelope };
    yield wait(thenMs);
  }
}

/**
 * Requests whose results depend on the state machine. A write would repair a server that has restored a wrong value,
 * so most of them compare z with its last acknowledged value, and leave it unchanged.
 */
export class CheckedLoad {
  readonly #driver: Driver;
  readonly #valueOf: (n: number) => number | string;
  #count = 0;

  constructor(driver: Driver, values: 'small' | 'large') {
    this.#driver = driver;
    this.#valueOf = values === 'large' ? largeValue : (n) => n;
  }

  /** Requires that the group acknowledges a new value of z. Returns its leader. */
  requireCommit(group: readonly NodeId[]): Steps<NodeId> {
    return this.#driver.requireCommit(group, this.#valueOf(++this.#count));
  }

  *submit(server: NodeId, count = 1): Steps {
    const value = this.#valueOf(this.#count);
    for (let i = 0; i < count; i++) yield ask(server, this.#driver.newRequest(casOp(value, value, 'z')));
  }
}

/** Pauses one leader after another, until the group has a leader in `term` or later. Returns that leader. */
export function* reachTerm(d: Driver, group: readonly NodeId[], term: number): Steps<NodeId> {
  let leader = yield* d.requireStableLeader(group);
  while (d.status(leader).term < term) {
    const paused = leader;
    yield* d.inject('pause', [paused]);
    yield* d.requireLeader(group.filter((server) => server !== paused));
    yield* d.inject('resume', [paused]);
    leader = yield* d.requireStableLeader(group);
  }
  return leader;
}
