import { createForger } from '../../harness/adversary/forger.ts';
import { wrapByzantine } from '../../harness/adversary/byzantine-wrapper.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { View } from '../../harness/adversary/shell-part.ts';
import type { FaultsPart } from './parts.ts';
import type { Context, Message, NodeId } from '../../harness/node/node.ts';
import { digest } from '../../harness/signing/digest.ts';
import { bindExport } from '../../harness/suite/fixture-program.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { paxosFactory } from '../paxos/factory.ts';
import { pbftFactory } from '../pbft/factory.ts';
import type { LoadedModule, Parts, NodeFactory } from '../../harness/protocol/node-factory.ts';
import { raftFactory } from '../raft/factory.ts';

/** The protocols under attack. Their nodes are assembled from reference parts. */
const victims = { raft: raftFactory, paxos: paxosFactory, pbft: pbftFactory } as const;

export type Victim = keyof typeof victims;

/**
 * Selects the protocol and the Byzantine wrapper for faulty nodes: the harness's by default, or the submission's with
 * the suffix `in its own shell`.
 */
export type VictimStack = Victim | `${Victim} in its own shell`;

export function victimFactory(victim: Victim): NodeFactory {
  return victims[victim];
}

function factoryForStack(stack = 'raft'): NodeFactory {
  return victims[stack.replace(/ .*/, '') as Victim];
}

/** The input of a row that tests the Byzantine wrapper. `heard` holds the messages received earlier. */
export interface WrapperCall {
  readonly protocol: Victim;
  readonly behaviour: Behaviour;
  readonly heard: readonly Message[];
  readonly count: number;
  /** The outgoing or incoming message, with its recipient or sender. */
  readonly about: unknown;
}

/** The input of a `withChecksum` row: messages to send and frames to receive. */
export interface TransportCall {
  readonly sends?: readonly { readonly to: NodeId; readonly message: Message }[];
  readonly arrives?: readonly { readonly from: NodeId; readonly message: Message }[];
}

/** Task 16's module is not part of a node: it classifies, wraps and attacks nodes of other protocols. */
export const faultsFactory: NodeFactory = {
  tasks: { faults: 'task-16-byzantine-faults' },
  partsWith: (part) => [
    ...raftFactory.partsWith('leader'),
    ...paxosFactory.partsWith('prepare'),
    ...pbftFactory.partsWith('pbft'),
    part,
  ],
  programOf: (parts, stack) => factoryForStack(stack).programOf(parts),
  shelled: (program, behaviour, parts, stack) =>
    wrapByzantine(
      program,
      behaviour,
      factoryForStack(stack).shell ?? {},
      stack?.endsWith('own shell') ? partIn(parts).byzantine : undefined,
    ),
  benchOf: (module) => ({
    fresh: () => ({}),
    durable: [],
    step: (_state, event, context) => {
      if (event.kind !== 'client') return undefined;
      const { call, with: input } = event.message as Call;
      return call === 'withChecksum'
        ? runTransport(partOf(module), input as TransportCall, context)
        : callWrapper(module, call, input as WrapperCall, context);
    },
  }),
  view: raftFactory.view,
};

function partIn(parts: Parts): FaultsPart {
  return partOf(parts['faults'] as LoadedModule);
}

function partOf(module: LoadedModule): FaultsPart {
  return module as unknown as FaultsPart;
}

/** Calls one hook of the submission's Byzantine wrapper and returns its result. */
function callWrapper(
  module: LoadedModule,
  call: string,
  { protocol, behaviour, heard, count, about }: WrapperCall,
  { id, peers }: Context,
): unknown {
  const view: View = { self: id, peers, count, lies: createForger(victims[protocol].shell ?? {}, id, heard) };
  return bindExport(module, call)(behaviour, about, view);
}

/** Creates a new transport per call, because a real sender and receiver share no memory. */
function runTransport(part: FaultsPart, { sends = [], arrives = [] }: TransportCall, context: Context): unknown {
  let receiveFrame: (from: NodeId, message: Message) => void = () => undefined;
  const delivered: { readonly from: NodeId; readonly message: Message }[] = [];
  const transport = part.withChecksum(
    { send: (to, message) => context.send(to, message), onReceive: (listener) => (receiveFrame = listener) },
    digest,
  );
  transport.onReceive((from, message) => delivered.push({ from, message }));
  for (const { to, message } of sends) transport.send(to, message);
  for (const { from, message } of arrives) receiveFrame(from, message);
  return { delivered };
}
