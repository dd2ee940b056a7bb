import { createForger } from '../../harness/adversary/forger.ts';
import { wrapByzantine } from '../../harness/adversary/byzantine-wrapper.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { View } from '../../harness/adversary/shell-part.ts';
import type { FaultsPart } from './parts.ts';
import type { Context, Message, NodeId } from '../../harness/node/node.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import { bindExport } from '../../harness/suite/fixture-program.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { paxosFactory } from '../paxos/factory.ts';
import { pbftFactory } from '../pbft/factory.ts';
import type { LoadedModule, Parts, NodeFactory } from '../../harness/protocol/node-factory.ts';
import { raftFactory } from '../raft/factory.ts';

/** The protocols under attack. Their nodes are assembled from the reference solutions. */
const victims = { raft: raftFactory, paxos: paxosFactory, pbft: pbftFactory } as const;

export type Victim = keyof typeof victims;

/**
 * Selects the protocol and the Byzantine wrapper ("shell"), which tampers with a faulty node's messages. The suffix `in
 * its own shell` selects the submission's wrapper instead of the harness's.
 */
export type VictimStack = Victim | `${Victim} in its own shell`;

export function victimFactory(victim: Victim): NodeFactory {
  return victims[victim];
}

function factoryForStack(stack = 'raft'): NodeFactory {
  return victims[stack.replace(/ .*/, '') as Victim];
}

/**
 * The input of a table test of the Byzantine wrapper. `heard` holds the messages received earlier, and `count` is the
 * number of messages handled so far.
 */
export interface WrapperCall {
  readonly protocol: Victim;
  readonly behaviour: Behaviour;
  readonly heard: readonly Message[];
  readonly count: number;
  /** The outgoing or incoming message, with its recipient or sender. */
  readonly about: unknown;
}

/** The input of a table test of `withChecksum`: messages to send and frames to receive. */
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
  returnRules: {
    faults: {
      synchronous: ['withChecksum'],
      declaredSynchronous: ['byzantine.sends', 'byzantine.replies', 'byzantine.hears'],
    },
  },
  programOf: (parts, stack) => factoryForStack(stack).programOf(parts),
  shelled: (program, behaviour, parts, stack) =>
    wrapByzantine(
      program,
      behaviour,
      factoryForStack(stack).shell ?? {},
      stack?.endsWith('own shell') ? getFaultsModule(parts).byzantine : undefined,
    ),
  benchOf: (module) => ({
    fresh: () => ({}),
    durable: [],
    step: (_state, event, context) => {
      if (event.kind !== 'client') return undefined;
      const { call, with: input } = event.message as Call;
      return call === 'withChecksum'
        ? runTransport(asFaultsModule(module), input as TransportCall, context)
        : callWrapper(module, call, input as WrapperCall, context);
    },
  }),
  view: raftFactory.view,
};

function getFaultsModule(parts: Parts): FaultsPart {
  return asFaultsModule(parts['faults'] as LoadedModule);
}

function asFaultsModule(module: LoadedModule): FaultsPart {
  return module as unknown as FaultsPart;
}

/** Calls one hook of the submission's Byzantine wrapper and returns its result. */
function callWrapper(
  module: LoadedModule,
  call: string,
  { protocol, behaviour, heard, count, about }: WrapperCall,
  { id, peers }: Context,
): unknown {
  const wrapperContext: View = { self: id, peers, count, lies: createForger(victims[protocol].shell ?? {}, id, heard) };
  return bindExport(module, call)(behaviour, about, wrapperContext);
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
