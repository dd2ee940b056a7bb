import { frozenCopy, isRecord } from '../../harness/kernel/plain.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import {
  isMessage,
  NotWrittenYet,
  type Context,
  type Message,
  type NodeEvent,
  type NodeId,
  type NodeProgram,
} from '../../harness/node/node.ts';
import type { Status, WholeRaftPart } from './parts.ts';
import {
  isNewLeader,
  isWrappedMessage,
  type LeaderReport,
  type NodeFields,
  type WrappedEntry,
  type WrappedMessage,
} from './trace-types.ts';

/** Turns the learner's functions into a node program. It adds no behaviour, and only records what they report. */
export function assembleServer(part: WholeRaftPart): NodeProgram<NodeFields> {
  let durable: readonly string[] = [];
  return {
    fresh: (id, peers, incarnation = 0) => {
      const state = part.fresh(id, peers);
      if (!isRecord(state)) throw new TypeError(`fresh must return an object, but returned ${inlineValue(state)}`);
      const $durable = durableFieldsOf(part, state, incarnation);
      durable = [...$durable, '$durable'];
      return Object.assign(state, { $status: null, $durable });
    },
    get durable() {
      return durable;
    },
    step: (state, event, context) => part.step(state, unwrapEvent(event, context), withWrapping(context)),
    afterStep: (state, { $status: before }, context) => {
      state.$status = statusOf(part, state);
      if (isNewLeader(before, state.$status)) context.decide({ $leads: state.$status.term } satisfies LeaderReport);
    },
  };
}

function durableFieldsOf(part: WholeRaftPart, state: object, incarnation: number): readonly string[] {
  let fields: unknown;
  try {
    fields = part.durableFields();
  } catch (thrown) {
    // The lesson's first steps have no restarts, so they can pass without this function.
    if (thrown instanceof NotWrittenYet && incarnation === 0) return [];
    throw thrown;
  }
  if (!Array.isArray(fields) || !fields.every((field) => typeof field === 'string'))
    throw new TypeError(`durableFields must return an array of field names, but returned ${inlineValue(fields)}`);
  const unknown = fields.find((field) => !Object.hasOwn(state, field));
  if (unknown !== undefined)
    throw new TypeError(
      `durableFields lists “${unknown}”, but the state that fresh returns has no such top-level field`,
    );
  return [...fields];
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

function statusOf(part: WholeRaftPart, state: object): Status {
  const status: unknown = part.status(state);
  const { term, isLeader, lastApplied } = (isRecord(status) ? status : {}) as unknown as Status;
  if (isCount(term) && typeof isLeader === 'boolean' && isCount(lastApplied)) return { term, isLeader, lastApplied };
  throw new TypeError(
    `status must return { term, isLeader, lastApplied } with two whole numbers from 0 and a boolean, but returned ${inlineValue(status)}`,
  );
}

const unwrap = (message: Message): Message => (isWrappedMessage(message) ? message.$message : message);

function unwrapEvent(event: NodeEvent, { peers, request }: Context): NodeEvent {
  // In a run without client nodes, a player hands operations directly to a server. Each gets a session of its own.
  if (event.kind === 'client')
    return {
      kind: 'client',
      message: Object.freeze({ clientId: `P${request}`, seq: 1, ...(event.message as object) }),
    };
  if (event.kind === 'reply') return { ...event, request: unwrap(event.request) };
  if (event.kind !== 'message') return event;
  const { from, message } = event;
  return peers.includes(from) ? { kind: 'message', from, message: unwrap(message) } : { kind: 'client', message };
}

function wrap(message: Message): Message {
  // The context rejects a value that is not a message, and its error should show the learner's own value.
  if (!isMessage(message)) return message;
  return {
    type: message.type,
    $message: frozenCopy(message, undefined, 'the message'),
  } satisfies WrappedMessage as Message;
}

/** Extends `context` in place. */
function withWrapping(context: Context): Context {
  // oxlint-disable-next-line typescript/unbound-method -- a context's members don't use `this`
  const { id, peers, send, rpc, apply } = context;
  const requirePeer = (to: NodeId, call: string): NodeId => {
    if (peers.includes(to)) return to;
    throw new RangeError(
      `${id} has no peer named ${inlineValue(to)}; its peers are ${peers.join(', ')} (in ${call}). Answer clients with ctx.reply`,
    );
  };
  context.send = (to, message) => send(requirePeer(to, 'ctx.send'), wrap(message));
  context.rpc = (to, message, timeoutMs) => rpc(requirePeer(to, 'ctx.rpc'), wrap(message), timeoutMs);
  context.apply = (index, entry, result) => {
    if (!isCount(index) || index === 0)
      throw new RangeError(`ctx.apply needs a log index, which starts at 1, but got ${inlineValue(index)}`);
    apply(index, { $entry: frozenCopy(entry, undefined, 'the applied entry') } satisfies WrappedEntry, result);
  };
  context.decide = () => {
    throw new TypeError('This task has no use for ctx.decide: report leadership in status, and entries with ctx.apply');
  };
  return context;
}
