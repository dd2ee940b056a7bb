import type { Random } from '../../../../harness/kernel/random.ts';
import { formatList } from '../../../../base/text/grammar.ts';
import { majorityOf, range, sample } from '../sampling.ts';

// Raft without messages, which is fast enough to try hundreds of runs for one question. Servers are numbered from 0.

/** The term of each entry. */
export type Log = readonly number[];

/** What happens in one term, in the order of the fields. At its end, the leader crashes and restarts. */
export interface TermScript {
  readonly leader: number;
  /** The other servers that vote for it. */
  readonly voters: readonly number[];
  /** In each round, the leader appends some entries, perhaps none, and then replicates its log to `followers`. */
  readonly rounds: readonly { readonly entryCount: number; readonly followers: readonly number[] }[];
}

/** A run from empty logs, with consecutive terms from 1. */
export interface RaftScript {
  readonly serverCount: number;
  readonly terms: readonly TermScript[];
  /** The first term that is of interest. Earlier ones only produce the question's logs. */
  readonly firstShownTerm: number;
}

export interface RaftRun {
  readonly script: RaftScript;
  readonly logs: readonly Log[];
}

/** Positive if the first log is more up-to-date, and zero for a tie. */
export type LogOrder = (a: Log, b: Log) => number;

export const serverName = (server: number): string => `S${server + 1}`;
export const serverNames = (servers: readonly number[]): string => formatList(servers.map(serverName));
export const lastTerm = (log: Log): number => log.at(-1) ?? 0;

/** Raft §5.4.1. */
export const compareLogs: LogOrder = (a, b) => lastTerm(a) - lastTerm(b) || a.length - b.length;

export function commonPrefixLength(a: Log, b: Log): number {
  const difference = a.findIndex((term, i) => term !== b[i]);
  return difference < 0 ? a.length : difference;
}

/** Returns the numbers of the servers whose log passes the test. */
export function serversWith(logs: readonly Log[], test: (log: Log, server: number) => boolean): readonly number[] {
  return logs.flatMap((log, server) => (test(log, server) ? [server] : []));
}

/** Returns the other servers that would vote for the candidate. */
export function votersFor(logs: readonly Log[], candidate: number, order = compareLogs): readonly number[] {
  return serversWith(logs, (log, server) => server !== candidate && order(logs[candidate] ?? [], log) >= 0);
}

export function electableServers(logs: readonly Log[], order = compareLogs): readonly number[] {
  return serversWith(logs, (_, server) => votersFor(logs, server, order).length + 1 >= majorityOf(logs.length));
}

/** Whether two logs have different entries at some index. */
export function hasConflict(logs: readonly Log[]): boolean {
  return logs.some((a) => logs.some((b) => commonPrefixLength(a, b) < Math.min(a.length, b.length)));
}

/** Generates a legal run in which leaders reach only some followers, so that the logs diverge. */
export function randomRun(random: Random, serverCount: number, termCount: number): RaftRun {
  const logs: Log[] = range(serverCount).map(() => []);
  const terms = range(termCount).map((i): TermScript => {
    const leader = random.pick(electableServers(logs));
    const voters = sample(random, votersFor(logs, leader), majorityOf(serverCount) - 1);
    const rounds = range(random.between(1, 2)).map((round) => {
      const isOpening = i === 0 && round === 0;
      const entryCount = isOpening ? random.between(1, 3) : random.pick(round === 0 ? [0, 1, 1, 2] : [1]);
      const log = [...(logs[leader] ?? []), ...range(entryCount).map(() => i + 1)];
      logs[leader] = log;
      // A follower that has the leader's whole log keeps any further entries, because nothing conflicts.
      const behind = serversWith(logs, (other) => commonPrefixLength(log, other) < log.length);
      const followers = behind.filter(() => random.chance(isOpening ? 0.85 : entryCount === 0 ? 0.5 : 0.22));
      for (const follower of followers) logs[follower] = log;
      return { entryCount, followers };
    });
    return { leader, voters, rounds };
  });
  return { logs, script: { serverCount, terms, firstShownTerm: 1 } };
}

/** Continues the script with one term, and shows only that. */
export function withNextTerm({ serverCount, terms }: RaftScript, next: TermScript): RaftScript {
  return { serverCount, terms: [...terms, next], firstShownTerm: terms.length + 1 };
}

export function describeTerm({ leader, voters, rounds }: TermScript, term: number): string {
  const actions: string[] = [];
  let unsentCount = 0;
  for (const [i, { entryCount, followers }] of rounds.entries()) {
    unsentCount += entryCount;
    if (followers.length === 0 && i < rounds.length - 1) continue;
    if (unsentCount > 0) actions.push(`appends ${unsentCount} ${unsentCount === 1 ? 'entry' : 'entries'}`);
    if (followers.length > 0) actions.push(`replicates its log to ${serverNames(followers)}`);
    unsentCount = 0;
  }
  const election = `${serverName(leader)} wins term ${term} with the ${voters.length === 1 ? 'vote' : 'votes'} of ${serverNames(voters)}.`;
  return actions.length === 0 ? election : `${election} It ${actions.join(', then ')}.`;
}
