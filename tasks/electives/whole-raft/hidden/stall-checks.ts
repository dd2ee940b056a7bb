// Explains a missed deadline from the run's statuses and deliveries. The first of `nodes` is the server that ought to
// act.

import { wrong, type Scenario, type WrongFact } from '#harness/suite';
import type { NodeId, Status } from '#tasks/electives/whole-raft';

export type ObservedRun = Parameters<NonNullable<Scenario['reactions']>>[0];

/** What a `Driver` observes. */
interface Observer {
  readonly run: ObservedRun;
  readonly servers: readonly NodeId[];
  status(server: NodeId): Status;
}

interface Stall {
  readonly nodes: readonly NodeId[];
  readonly summary: string;
  /** Absent if the protocol's explanation of a stall can tell. */
  readonly wrong?: WrongFact;
}

type StepEvent = Extract<ObservedRun['events'][number], { kind: 'step' }>;

export const statusIn = (state: StepEvent['after']): Status =>
  (state['$status'] as Status | null | undefined) ?? { term: 0, isLeader: false, lastApplied: 0 };

export const senderOf = ({ event }: StepEvent): NodeId | undefined => ('from' in event ? event.from : undefined);

const hasRaisedTerm = ({ before, after }: StepEvent): boolean => statusIn(after).term > statusIn(before).term;

function stepsOf(driver: Observer, nodes: readonly NodeId[], sinceMs = 0): StepEvent[] {
  return driver.run.events.filter(
    (event): event is StepEvent => event.kind === 'step' && event.at >= sinceMs && nodes.includes(event.node),
  );
}

/** Returns the running servers that have links in both directions to enough others for a majority. */
export function connectedServers(driver: Observer): NodeId[] {
  const { events } = driver.run;
  const cut = events.findLast((event) => event.kind === 'links')?.cut ?? [];
  const isPaused = (server: NodeId): boolean =>
    events.findLast(
      (event) => ['pause', 'resume', 'crash'].includes(event.kind) && 'node' in event && event.node === server,
    )?.kind === 'pause';
  const running = driver.servers.filter((server) => driver.run.state(server) && !isPaused(server));
  const areLinked = (a: NodeId, b: NodeId): boolean =>
    a === b || !cut.some((link) => link.includes(a) && link.includes(b));
  return running.filter((a) => 2 * running.filter((b) => areLinked(a, b)).length > driver.servers.length);
}

/** No member leads the group's highest term, and the wait for one began at `sinceMs`. */
export function explainMissingLeader(driver: Observer, group: readonly NodeId[], sinceMs: number): Stall {
  const termOf = (server: NodeId): number => driver.status(server).term;
  const byTerm = group.toSorted((a, b) => termOf(b) - termOf(a));
  const [newest] = byTerm;
  const leader = byTerm.find((server) => driver.status(server).isLeader);
  if (leader !== undefined && newest !== undefined)
    return {
      nodes: [leader, newest],
      summary: `${leader} still leads term ${termOf(leader)}, although ${newest} has reached term ${termOf(newest)}`,
    };
  // A server that begins no election ought to. Otherwise the one with the most applied entries ought to win.
  const campaigns = stepsOf(driver, group, sinceMs).filter((step) => hasRaisedTerm(step) && !senderOf(step));
  const passive = group.filter((server) => !campaigns.some(({ node }) => node === server));
  const nodes = (passive.length > 0 ? passive : group)
    .toSorted((a, b) => driver.status(b).lastApplied - driver.status(a).lastApplied)
    .slice(0, 1);
  return { nodes, summary: `${group.join(', ')} elected no leader` };
}

/** A leader, and a time at which all members of its group were in its term. */
export interface ObservedLeadership {
  readonly leader: NodeId;
  readonly term: number;
  readonly atMs: number;
}

/** Describes how a leadership ended. Returns undefined if it lasts, or if another server's message ended it. */
export function explainLostLeadership(
  driver: Observer,
  group: readonly NodeId[],
  { leader, term, atMs }: ObservedLeadership,
): Stall | undefined {
  const end = stepsOf(driver, group, atMs).find(({ node, before, after }) =>
    node === leader
      ? statusIn(before).isLeader && (!statusIn(after).isLeader || statusIn(after).term > term)
      : statusIn(after).term > term,
  );
  if (!end) return undefined;
  const { node } = end;
  const sender = senderOf(end);
  if (sender !== undefined && !group.includes(sender)) return undefined;
  if (node === leader) {
    const neglected = group.flatMap((server) => {
      const { silenceMs, isUsual } = silenceOf(driver, leader, server, term, end.at);
      return silenceMs === undefined || isUsual ? [] : `; ${server} had not heard from it for ${silenceMs} ms`;
    });
    const summary = `${leader} stopped leading term ${term}, although no connected server had a newer term`;
    return {
      nodes: [leader],
      summary: summary + (neglected[0] ?? ''),
      wrong: { ...wrong.result('isLeader'), function: 'status' },
    };
  }
  const { silenceMs, isUsual } = silenceOf(driver, leader, node, term, end.at);
  const heard =
    silenceMs === undefined
      ? `before any message from ${leader} as the leader`
      : `${silenceMs} ms after ${leader}'s last message to it`;
  return {
    nodes: isUsual ? [node, leader] : [leader, node],
    summary: `${node} began an election against the connected leader ${leader}, ${heard}`,
    wrong: isUsual ? { ...wrong.result('term'), function: 'status' } : wrong.missing('send', { to: node }),
  };
}

/** A follower that the leader keeps contacting ought to act. Otherwise the leader ought to. */
export function orderByDuty(driver: Observer, leader: NodeId, follower: NodeId): NodeId[] {
  const { isUsual } = silenceOf(driver, leader, follower, driver.status(leader).term, driver.run.now());
  return [...new Set(isUsual ? [follower, leader] : [leader, follower])];
}

/** Covers the variation in the network's delays. */
const SILENCE_TOLERANCE = 1.5;

/**
 * Measures how long a follower has not heard from the leader of `term`, and compares that with the earlier intervals.
 */
function silenceOf(
  driver: Observer,
  leader: NodeId,
  follower: NodeId,
  term: number,
  untilMs: number,
): { readonly silenceMs?: number; readonly isUsual: boolean } {
  const win = stepsOf(driver, [leader]).find(({ after }) => statusIn(after).isLeader && statusIn(after).term === term);
  const times = stepsOf(driver, [follower], win?.at)
    .filter((step) => step.at <= untilMs && senderOf(step) === leader)
    .map(({ at }) => at);
  const lastMs = times.at(-1);
  if (lastMs === undefined) return { isUsual: false };
  const longestMs = times.reduce((longest, at, i) => Math.max(longest, at - (times[i - 1] ?? at)), 0);
  return { silenceMs: untilMs - lastMs, isUsual: untilMs - lastMs <= SILENCE_TOLERANCE * longestMs };
}
