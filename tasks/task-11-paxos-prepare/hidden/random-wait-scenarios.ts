// Scenarios in which many proposers are rejected at the same moment. They must not all retry at the same moment too.

import { ask, propose, simulate, traces, wait, type Scenario } from '#harness/suite';
import type { Nack, NodeId } from '#tasks/task-11-paxos-prepare';
import { automaticRetries } from './scenarios.ts';

type RunEvents = Awaited<ReturnType<typeof traces>>[number];

const isNack = (reply: unknown): boolean => (reply as Nack | undefined)?.type === 'nack';

/** The most equal waits that the checker RANDOM-WAIT lets pass as chance. */
const EQUAL_WAITS_MAX = 20;

const simultaneousProposals = Array.from({ length: 22 }, (_, i) => ask(`C${i + 10}`, propose(i)));

/**
 * All proposer names have two digits, so every solution orders their ballots in the same way. The acceptor then rejects
 * all proposers but the last in phase 2.
 */
export const simultaneousRejections: Scenario = {
  ...automaticRetries,
  name: 'C10 to C31 start at the same time, and all messages have the same delay',
  servers: 1,
  clients: 31,
  network: { delayMsMin: 5, delayMsMax: 5 },
  disk: { writeMsMin: 0, writeMsMax: 0 },
  script: [...simultaneousProposals, wait(600)],
};

/** Far longer than any wait. Time in which nothing happens costs nothing to simulate. */
const RETRY_MS_MAX = 3_600_000;
/** Keeps a solution that polls while it waits below the limits of a run. */
const RETRY_EVENTS_MAX = 10_000;

/** Lasts until the first rejected proposer retries, however long it waits. Those with the same wait retry with it. */
export const rejectionsUntilRetry: Scenario = {
  ...simultaneousRejections,
  name: 'C10 to C31 start at the same time, and the run lasts until a rejected proposer retries',
  script: simultaneousProposals,
  *reactions({ events }) {
    const rejected = new Set<NodeId>();
    let next = 0;
    const isReached = (): boolean => {
      for (let event = events[next]; event; event = events[++next]) {
        if (event.kind !== 'leave') continue;
        const { node, departure } = event;
        if (departure.kind === 'reply' && isNack(departure.reply)) rejected.add(departure.to);
        if (departure.kind === 'send' && departure.message.type === 'prepare' && rejected.has(node)) return true;
      }
      return next >= RETRY_EVENTS_MAX;
    };
    yield { do: 'await', isReached, withinMs: RETRY_MS_MAX };
    yield wait(1);
  },
};

/**
 * C2 starts half a wait after C1. A round trip takes a little longer than that, so each prepare arrives just before the
 * rival's accept request.
 */
function duelOf(waitMs: number): Scenario {
  const delayMs = Math.round(0.28 * waitMs);
  return {
    ...automaticRetries,
    name: `C1 and C2 compete on a slow network, where every message takes ${delayMs} ms`,
    network: { delayMsMin: delayMs, delayMsMax: delayMs },
    disk: { writeMsMin: 0, writeMsMax: 0 },
    script: [ask('C1', propose('a')), wait(Math.round(waitMs / 2)), ask('C2', propose('b')), wait(4 * waitMs)],
  };
}

/** If the run violates RANDOM-WAIT, returns the time from its first message to the simultaneous retries. */
function findCommonWait(events: RunEvents): number | undefined {
  const rejected = new Set<NodeId>();
  const retriedAt = new Map<NodeId, number>();
  let firstSentAt: number | undefined;
  for (const event of events) {
    if (event.kind === 'step' && event.event.kind === 'reply' && isNack(event.event.reply)) rejected.add(event.node);
    if (event.kind !== 'leave' || event.departure.kind !== 'send') continue;
    const { node, at, departure } = event;
    firstSentAt ??= at;
    if (departure.message.type !== 'prepare' || !rejected.has(node) || retriedAt.has(node)) continue;
    retriedAt.set(node, at);
    if (retriedAt.size > EQUAL_WAITS_MAX && new Set(retriedAt.values()).size === 1) return at - firstSentAt;
  }
  return undefined;
}

/**
 * Two random waits can be equal by chance, so the verdict comes from many proposers. Their run is hard to follow. Code
 * that fails it is therefore shown a duel of two, unless its timers avoid that duel.
 */
export async function expectRandomWaits(scenario: Scenario): Promise<void> {
  const runs = await traces({ scenario, checkers: [], seeds: 1 });
  const waitMs = runs.map(findCommonWait).find((ms) => ms !== undefined);
  if (waitMs === undefined) return;
  await simulate({ scenario: duelOf(waitMs), checkers: ['DUEL'], seeds: 1 });
  await simulate({ scenario, checkers: ['RANDOM-WAIT'], seeds: 1 });
}
