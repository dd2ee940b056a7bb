import { reportCaveat } from '../cluster/caveats.ts';
import { faultOf, FAULT_NAME_LENGTH_MAX } from '../cluster/code-error.ts';
import { valueAt } from '../cluster/script-step.ts';
import { frozenCopy, isRecord, thawedCopy, isObject } from '../kernel/plain.ts';
import { sendRepliesAsMessages } from '../node/context-overrides.ts';
import type { Context, Message, NodeId, NodeProgram } from '../node/node.ts';
import type { LoadedModule } from '../protocol/node-factory.ts';
import type { StateCopy } from '../trace/events.ts';
import type { Call } from './fixture.ts';

type Handler = (...args: unknown[]) => unknown;

/** The protocol-specific settings of a fixture: the single node on which a table-driven test calls functions. */
export interface FixtureOptions<State extends object> {
  /** Creates the initial state. `durable` lists its persistent fields. */
  readonly fresh: (id: NodeId, peers: readonly NodeId[]) => State;
  readonly durable: readonly string[];
  /** Extends the generic context to the one that the protocol's task modules expect. */
  readonly contextOf: (state: State, context: Context) => Context;
  /** For a protocol whose nodes send their replies as messages: recognizes its messages. */
  readonly isMessage?: (response: unknown) => response is Message;
  /** Whether a timer belongs to the module under test and is delivered to its `onTimer`. By default none is. */
  readonly isOwnTimer?: (name: string) => boolean;
}

/**
 * Builds a node that only runs the functions that a test case calls. Handlers receive the state, the input, the context
 * and the node's task modules (`parts`).
 */
export function fixtureProgram<State extends object>(
  module: LoadedModule,
  parts: object,
  options: FixtureOptions<State>,
): NodeProgram<object> {
  const { fresh, durable, contextOf, isMessage, isOwnTimer = () => false } = options;
  return {
    fresh,
    durable,
    step: (rawState, event, context) => {
      const state = rawState as State;
      if (event.kind === 'timer') {
        const { onTimer } = module;
        if (typeof onTimer !== 'function' || !isOwnTimer(event.name)) return undefined;
        if (isMessage) sendRepliesAsMessages(context, undefined, isMessage);
        return (onTimer as Handler)(state, event.name, contextOf(state, context), parts);
      }
      if (event.kind !== 'client') return undefined;
      const { sets, ...call } = event.message as Call;
      dropStrayProperties(state);
      Object.assign(state, thawedCopy(sets));
      if (isMessage) sendRepliesAsMessages(context, senderOf(call.with), isMessage);
      return perform(call, state, contextOf(state, context), module, parts);
    },
  };
}

/** Returns the node that a call's message names as its sender. */
function senderOf(message: unknown): NodeId | undefined {
  const sender = isRecord(message) ? (message['signer'] ?? message['replica']) : undefined;
  return typeof sender === 'string' ? sender : undefined;
}

/** Calls the function named `call`, with the options of `Call`. */
function perform(
  { call, on, stateless, catchesError, mutatesResult, ...rest }: Call,
  state: object,
  ctx: Context,
  module: LoadedModule,
  parts: object,
): unknown {
  const handler = bindExport(call.startsWith('parts.') ? { parts } : module, call);
  const subject = on === undefined ? state : valueAt(state as StateCopy, on);
  const trailingArgs = on === undefined ? [ctx, parts] : [];
  const args = rest.args ?? ('with' in rest ? [rest.with, ...trailingArgs] : trailingArgs);
  const run = (): unknown => (stateless ? handler(...args) : handler(subject, ...args));
  const result = catchesError ? catchRefusal(run) : run();
  return mutatesResult ? copyThenMutate(result) : result;
}

/** Returns the function at a path such as `log.termAt`, bound to the object that contains it. */
export function bindExport(module: LoadedModule, path: string): Handler {
  const owner = path.includes('.') ? valueAt(module, path.replace(/\.[^.]*$/, '')) : undefined;
  return (valueAt(module, path) as Handler).bind(owner);
}

/**
 * Returns 'refused' if the call throws. Errors that the grader reports specially, such as an unimplemented function,
 * are rethrown.
 */
function catchRefusal(perform: () => unknown): unknown {
  try {
    return perform();
  } catch (thrown) {
    if (faultOf(thrown, []).finding !== undefined) throw thrown;
    return 'refused';
  }
}

/**
 * Returns a copy of the result, then mutates the objects nested in the original to expose aliasing of the node's state.
 */
function copyThenMutate(result: unknown): unknown {
  const copy = frozenCopy(result, undefined, 'the result');
  mutateChildren(result);
  return copy;
}

function mutateChildren(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  for (const item of value instanceof Map ? value.values() : Object.values(value)) mutate(item);
}

function mutate(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  mutateChildren(value);
  if (Object.isFrozen(value)) return;
  if (value instanceof Map) value.clear();
  else if (value instanceof Set) value.clear();
  else if (Array.isArray(value)) value.push('changed');
  else Object.assign(value, { changed: true });
}

/**
 * Deletes the properties that code has set on the Maps and Sets of a state, as with `map[key] = value`. A cluster loses
 * them whenever it copies the state. An example can't make such a copy, which would hide the aliasing that it tests.
 */
export function dropStrayProperties(value: unknown): void {
  if (!isObject(value) || Object.isFrozen(value)) return;
  if (!(value instanceof Map || value instanceof Set)) return Object.values(value).forEach(dropStrayProperties);
  const [kind, methods] = value instanceof Map ? ['Map', 'set and get'] : ['Set', 'add and has'];
  for (const key of Object.keys(value)) {
    Reflect.deleteProperty(value, key);
    reportCaveat({
      text: `Your code stored “${key.slice(0, FAULT_NAME_LENGTH_MAX)}” as a property of a ${kind}, which is lost when the state is copied between events. Use ${methods} instead of […].`,
    });
  }
  for (const item of value.values()) dropStrayProperties(item);
}
