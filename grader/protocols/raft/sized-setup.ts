import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Command, Index, LogEntry } from './state.ts';

/** One value of each axis in `sizes.ts`, which describes them. */
export interface RaftSize {
  readonly servers: number;
  readonly shape: 'matching' | 'longer' | 'short' | 'conflicting';
  readonly lag: number;
  readonly crash: 'never' | 'before the election' | 'before the commands' | 'after each write';
  readonly commands: number;
  readonly retryAfter: 'no retry' | number;
  readonly clients: 'one' | 'many';
}

/** The length of the leader's last term, where the size leaves it open. */
const SHORT_TERM_LENGTH = 8;

/** Succeeds once, so a second execution has another result. */
export const retriedCommand: Command = { op: 'cas', key: 'x', expected: 0, value: 1, clientId: 'c0', seq: 1 };

/** Returns the servers that lag: the largest minority, or the follower in a cluster of two. */
export function minorityOf({ servers }: RaftSize): readonly NodeId[] {
  return serversOf({ servers }).slice(1, Math.max(2, Math.ceil(servers / 2)));
}

export function nameOf(size: RaftSize): string {
  const { servers, shape, lag, commands, retryAfter, clients } = size;
  const minority = minorityOf(size);
  const who = minority.length > 2 ? `S2 to ${minority.at(-1)}` : minority.join(' and ');
  const logs = {
    matching: `${lag} entries to commit`,
    longer: `${lag} extra entries on ${who}`,
    short: `${lag} entries missing on ${who}`,
    conflicting: `${lag} entries in conflict on ${who}`,
  };
  const crashing = size.crash === 'after each write' ? 'S2' : who;
  return [
    servers === 1 ? 'one server' : `${servers} servers`,
    logs[shape],
    ...(size.crash === 'never' ? [] : [`a crash of ${crashing} ${size.crash}`]),
    ['no commands', 'one command'][commands] ?? `${commands} commands at once`,
    ...(retryAfter === 'no retry' ? [] : [`a retry after ${retryAfter} entries`]),
    ...(clients === 'many' ? ['many clients'] : []),
  ].join('; ');
}

/** Few keys keep the state machine cheap to copy. */
const putAt = (index: Index): Command => ({ op: 'put', key: `k${index % 4}`, value: index });

/** A session allows only one outstanding request, so a single client's burst has none. */
export const commandAt = (index: Index, size: RaftSize): Command =>
  size.clients === 'one' ? putAt(index) : requestAt(index, size);

function requestAt(index: Index, { clients }: RaftSize): Command {
  return {
    ...putAt(index),
    ...(clients === 'one' ? { clientId: 'c1', seq: index } : { clientId: `c${index}`, seq: 1 }),
  };
}

/** Returns the number of entries of term 2 in the leader's log. The earlier ones are from term 1. */
function lastTermLength({ shape, lag }: RaftSize): number {
  // The leader's long search through 1,100 entries is left to the short log.
  return shape === 'longer' || (shape === 'conflicting' && lag !== 130) ? SHORT_TERM_LENGTH : lag;
}

export function leaderLog(size: RaftSize): readonly LogEntry[] {
  const { commands, retryAfter } = size;
  const recentCount = lastTermLength(size);
  // Until task 1's last step, each probe in flight may lower nextIndex. The entries that all logs share keep it above 0.
  const sharedMin = 5 + commands + Math.floor(recentCount / 50);
  const length = Math.max(sharedMin + recentCount, retryAfter === 'no retry' ? 0 : retryAfter + 2);
  const retriedIndex = retryAfter === 'no retry' ? Infinity : length - retryAfter;
  const inheritedAt = (index: Index): Command => {
    if (index === 1) return { op: 'put', key: 'x', value: 0 };
    if (index === retriedIndex) return retriedCommand;
    return index > retriedIndex ? requestAt(index, size) : putAt(index);
  };
  return Array.from({ length }, (_, i) => ({ term: i < length - recentCount ? 1 : 2, command: inheritedAt(i + 1) }));
}

export function laggingLog({ shape, lag }: RaftSize, log: readonly LogEntry[]): readonly LogEntry[] {
  const uncommitted = (length: number, term: number): readonly LogEntry[] =>
    Array.from({ length }, (_, i) => ({ term, command: { op: 'put', key: 'uncommitted', value: i } }));
  switch (shape) {
    case 'matching':
      return log;
    case 'longer':
      return [...log, ...uncommitted(lag, 2)];
    case 'short':
      return log.slice(0, -lag);
    case 'conflicting':
      return [...log.filter(({ term }) => term === 1), ...uncommitted(lag, 1)];
  }
}
