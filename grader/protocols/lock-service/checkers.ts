import { isRecord } from '../../harness/kernel/plain.ts';
import type { Milliseconds } from '../../harness/node/node.ts';
import { Broken, type Checker } from '../../harness/trace/checker.ts';
import type { ProtocolTypes, ReplyEffect } from '../../harness/trace/typed-events.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { clockDriftMax } from '../raft/assemble.ts';
import type { Index } from '../raft/state.ts';
import type { ClientMessage, LockEntry, StorageRead, StorageWrite } from './messages.ts';
import { formatLockCommand } from './presentation.ts';
import { lockRules } from './rules.ts';
import { checkLockResult, noLocks, summarizeResult, type LockModel } from './specification.ts';

interface LockTypes extends ProtocolTypes {
  readonly message: ClientMessage;
  readonly entry: LockEntry;
}

/** Returns the request if this reply is the storage server's acceptance of it. */
function acceptedRequest({ request, reply }: ReplyEffect<LockTypes>): StorageRead | StorageWrite | undefined {
  const isStorageRequest = request.type === 'StorageRead' || request.type === 'StorageWrite';
  return isStorageRequest && isRecord(reply) && reply['ok'] === true ? request : undefined;
}

/** Checks each entry's first result against the specification, and later results against the first. */
const lockResults = defineChecker<
  LockTypes,
  { readonly model: LockModel; readonly results: Readonly<Record<Index, string>> }
>({
  ...lockRules.results,
  allowsStateMerging: false,
  initial: { model: noLocks, results: {} },
  onApply(memory, { index, entry: { command }, result }, node) {
    if (!('lock' in command)) return memory;
    const got = summarizeResult(command, result);
    const first = memory.results[index];
    if (first === got) return memory;
    const model =
      first === undefined
        ? checkLockResult(memory.model, { index, command }, result)
        : { expected: `${first}, the result when the entry was first applied` };
    if (!('expected' in model)) return { model, results: { ...memory.results, [index]: got } };
    return new Broken({
      summary: `${node} computed the wrong result for entry ${index}, ${formatLockCommand(command)}`,
      got,
      expected: model.expected,
      nodes: [node],
      wrong: wrong.action('apply', { index }, 'result'),
    });
  },
});

/**
 * Checks that no lease expires early. The state maps a request (client and sequence number), and later its entry's
 * index, to the earliest time at which its lease may end.
 */
const fullLease = defineChecker<LockTypes, Readonly<Record<string, Milliseconds>>>({
  ...lockRules.lease,
  allowsStateMerging: false,
  initial: {},
  onSend(ends, { message }, _node, at) {
    if (message.type !== 'LockRequest' || message.command.op === 'release') return ends;
    const { client, seq, ttlMs } = message.command;
    return { [`${client} ${seq}`]: at + Math.floor(ttlMs / clockDriftMax), ...ends };
  },
  onApply(ends, { index, entry: { command } }, node, at) {
    if (!('lock' in command)) return ends;
    if (command.op !== 'expire')
      return index in ends ? ends : { ...ends, [index]: ends[`${command.client} ${command.seq}`] ?? 0 };
    const end = ends[command.since] ?? 0;
    if (at >= end) return ends;
    return new Broken({
      summary: `the lease from entry ${command.since} was expired too early: its holder may still rely on it`,
      got: `an expiry at ${at} ms`,
      expected: `no expiry before ${end} ms, even with the fastest clock`,
      nodes: [node],
    });
  },
});

const fencing = defineChecker<LockTypes, Readonly<Record<string, number>>>({
  ...lockRules.fencing,
  allowsStateMerging: false,
  initial: {},
  onReply(highest, effect, storage) {
    const request = acceptedRequest(effect);
    if (!request) return highest;
    const { lock, token } = request;
    if (token >= (highest[lock] ?? 0)) return { ...highest, [lock]: token };
    return new Broken({
      summary: `${storage} accepts ${effect.to}'s token ${token} for ${lock}, although ${storage} has already accepted token ${highest[lock]}`,
      got: 'ok',
      expected: 'fenced',
      nodes: [storage, effect.to],
      wrong: wrong.effect(effect, 'ok'),
    });
  },
});

/** Each holder writes one more than it has read, so the values of different holders must rise. */
const noLostUpdate = defineChecker<
  LockTypes,
  Readonly<Record<string, { readonly writer: string; readonly value: number }>>
>({
  ...lockRules.updates,
  allowsStateMerging: false,
  initial: {},
  onReply(writes, effect, storage) {
    const request = acceptedRequest(effect);
    if (request?.type !== 'StorageWrite') return writes;
    const { lock, token } = request;
    const write = { writer: `${effect.to} with token ${token}`, value: Number(request.value) };
    const last = writes[lock];
    if (!last || last.writer === write.writer || write.value > last.value) return { ...writes, [lock]: write };
    return new Broken({
      summary: `${write.writer} overwrites the increment of ${last.writer}`,
      got: `${lock} = ${write.value}`,
      expected: `a rejection, or a value above ${last.value}`,
      nodes: [storage, effect.to],
      wrong: wrong.effect(effect, 'ok'),
    });
  },
});

export const lockCheckers = {
  'LOCK-RESULTS': lockResults,
  'FULL-LEASE': fullLease,
  'FENCING': fencing,
  'NO-LOST-UPDATE': noLostUpdate,
} as const satisfies Record<string, Checker>;
