import type { Call } from '#harness/suite';
import type { Command, Index, LogEntry, Plain, Term, Waiter } from '#tasks/task-07-apply-channel';

export const set = (key: string, value: Plain): Command => ({ op: 'put', key, value });
export const get = (key: string): Command => ({ op: 'get', key });
export const cas = (key: string, expected: Plain, value: Plain): Command => ({ op: 'cas', key, expected, value });
export const noopCommand: Command = { op: 'noop' };

/** Adds a client id and sequence number to a command. */
export const fromClient = (clientId: string, seq: number, command: Command): Command => ({ ...command, clientId, seq });

/** Builds one log entry for each command. */
export const entriesOf = (commands: readonly Command[], term: Term = 2): LogEntry[] =>
  commands.map((command) => ({ term, command }));

export const waiter = (index: Index, term: Term, request: number): Waiter => ({ index, term, request });

export const commitTo = (commitIndex: Index): Call => ({ call: 'onCommitAdvanced', sets: { commitIndex } });

export const stepDown: Call = { call: 'onSteppedDown', sets: { role: 'follower', currentTerm: 3, leaderId: null } };

export const TIMERS_PER_CALL = 40;
/** Allows a solution to pause several times for each entry. */
const TIMERS_PER_ENTRY = 6;

/**
 * Returns dummy calls that fire enough timers for the solution to apply `count` entries. They don't call the apply
 * channel, because another call would hide a missed wake-up.
 */
export function timeToApply(count: number, atMs: number): Call[] {
  const length = 1 + Math.floor((count * TIMERS_PER_ENTRY) / TIMERS_PER_CALL);
  return Array<Call>(length).fill({
    call: 'parts.machine.newMachine',
    args: [],
    atMs,
    mayWait: true,
    timers: TIMERS_PER_CALL,
  });
}

/** Requests from three clients, with retries. Some retries arrive after the client's next request. */
export const retriedRequests: readonly Command[] = [
  fromClient('c1', 1, set('k', 0)),
  fromClient('c2', 1, cas('k', 0, 1)),
  fromClient('c1', 1, set('k', 0)),
  fromClient('c3', 5, get('k')),
  fromClient('c2', 1, cas('k', 0, 1)),
  fromClient('c1', 2, cas('k', 1, 2)),
  fromClient('c2', 2, cas('k', 1, 3)),
  fromClient('c1', 1, set('k', 0)),
  fromClient('c2', 2, cas('k', 1, 3)),
  fromClient('c1', 2, cas('k', 1, 2)),
];

/** Generates requests from four clients, each sent up to three times, occasionally with an outdated sequence number. */
export function requestWithRetries(count: number): object {
  const client = count % 4;
  const round = Math.floor(count / 4);
  const seq = Math.floor(round / 2) - (round % 7 === 3 ? 1 : 0);
  const key = `k${(seq + client) % 3}`;
  const commands: readonly Command[] = [
    cas(key, seq, { seq }),
    set(key, seq + 1),
    get(key),
    cas(key, seq + 1, seq),
    { op: 'delete', key },
  ];
  return { command: fromClient(`c${client}`, seq, commands[(seq * 3 + client + 5) % commands.length] as Command) };
}
