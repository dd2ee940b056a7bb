/**
 * The harness treats parts, states and messages as untyped data. Each function here type-checks a definition against a
 * protocol's own types, and returns it with the harness's interface. Nothing is validated at run time.
 */
import type { Condition } from '../cluster/script-step.ts';
import type { Convergence, ProtocolView, ServerSnapshot } from '../cluster/scenario.ts';
import type { NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { ProtocolTypes } from '../trace/typed-events.ts';
import type { LoadedModule, NodeFactory } from './node-factory.ts';
import type { StallExplainer } from './stall.ts';
import type { ProtocolAdapter } from './adapter.ts';

/** `NodeParts` maps each part to its contract. `Module` is the contract of the module under a table test. */
export function defineFactory<NodeParts, Module = LoadedModule>(factory: NodeFactory<NodeParts, Module>): NodeFactory {
  return factory as unknown as NodeFactory;
}

export function defineAdapter<Types extends ProtocolTypes>(adapter: ProtocolAdapter<Types>): ProtocolAdapter {
  return adapter;
}

export function defineStallExplainer<Types extends ProtocolTypes>(explain: StallExplainer<Types>): StallExplainer {
  return explain as StallExplainer;
}

type States<Types extends ProtocolTypes> = ReadonlyMap<NodeId, Types['state']>;

/** The members of `ProtocolView` that receive a protocol's data. */
interface TypedViewMembers<Types extends ProtocolTypes, Request, Reply> {
  readonly leader: (states: States<Types>) => NodeId | undefined;
  readonly holds: (state: Types['state'], request: Request, appliedAt: number | undefined) => boolean;
  readonly members?: (states: States<Types>) => readonly NodeId[] | undefined;
  readonly isOf: (entry: Types['entry'], request: Request) => boolean;
  readonly isSuccess?: (reply: Reply) => boolean;
  readonly explainLack: (node: NodeId, states: States<Types>) => string;
  readonly whereIs?: (
    request: Request,
    servers: readonly ServerSnapshot<Types['state'], Types['disk']>[],
    events: readonly TraceEvent[],
  ) => string | undefined;
  readonly describeUnmet?: (
    condition: Condition,
    servers: readonly ServerSnapshot<Types['state'], Types['disk']>[],
  ) => string | undefined;
  readonly convergence?: Convergence<Types['state']>;
}

/** `Request` is a client's request, and `Reply` the reply to a client node's operation. */
export function defineView<Types extends ProtocolTypes, Request = unknown, Reply = unknown>(
  view: TypedViewMembers<Types, Request, Reply> & Omit<ProtocolView, keyof TypedViewMembers<Types, Request, Reply>>,
): ProtocolView {
  return view as ProtocolView;
}

/** The view of a protocol that has no clients, and whose runs are checked only by invariants. */
export const safetyOnlyView: ProtocolView = {
  leader: () => undefined,
  holds: () => {
    throw new Error('`settleWithinMs` needs a factory whose `view` can tell progress. Write one with `defineView`.');
  },
  isOf: () => false,
  lastRequest: null,
  explainLack: () => '',
  liveness: { id: 'LIVE', name: 'Progress', source: 'Lamport 1977' },
};
