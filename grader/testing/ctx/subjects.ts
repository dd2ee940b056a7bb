/* oxlint-disable typescript/unbound-method -- a context's members must work when they are destructured */
import type {
  MultiPaxosContext,
  PaxosContext,
  PbftContext,
  RaftContext,
  RaftState,
  SigningContext,
  TendermintContext,
  VrContext,
} from '../../api/harness.ts';
import type { Context, Message, NodeEvent, NodeId } from '../../harness/node/node.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { simulatedSigner } from '../../harness/signing/simulated-crypto.ts';

export const SERVERS: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
/** The server under test. It is the last one, because that is the lock service's storage server. */
export const SELF = 'S4';
export const SENDER = 'S2';

/** A task in which the promises of `tasks/ctx.md` are checked, and how to make its node call the learner's code. */
export interface Subject {
  readonly part: string;
  /** The section of `tasks/ctx.md` that applies. */
  readonly section: string;
  /** The function that runs when `SELF` receives `message` from `SENDER`. */
  readonly handler: string;
  readonly message: Message;
  /** A message with which the handler may answer. Defaults to `message`. */
  readonly response?: Message;
  /** Other functions to replace, so that the node does nothing by itself. */
  readonly overrides?: LoadedModule;
  /** A persistent field and a valid new value. Absent if the node has no disk. */
  readonly durable?: readonly [field: string, value: unknown];
  /** Whether a message that the handler returns is the reply. Absent if the function is not the message's handler. */
  readonly returned?: 'is sent' | 'is ignored';
  /** The handler must return this at once. */
  readonly result?: unknown;
  /** Whether replies reach the other node's handlers as messages. */
  readonly repliesAreMessages?: true;
  /** Whether the module may export `onTimer`. */
  readonly hasOnTimer?: true;
  /** Whether another server runs the same handler, and so can answer an RPC. Defaults to true. */
  readonly hasPeerHandler?: false;
  /**
   * Set for a whole node, which has one `step` for all events. Builds its exports from the handler and `onTimer`. Such a task
   * has no tables and no `ctx.decide`.
   */
  readonly wholeNodeOf?: (functions: LoadedModule) => LoadedModule;
  /** Uses members of the section, and gives the expected result. */
  readonly members?: readonly [use: (ctx: never, state: never) => unknown, expected: unknown];
}

const { sign } = simulatedSigner(SENDER);
const appendEntries = {
  type: 'AppendEntries',
  term: 0,
  leaderId: SENDER,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
};
const requestVote = { type: 'RequestVote', term: 0, candidateId: SENDER, lastLogIndex: 0, lastLogTerm: 0 };
const ballot = { round: 1, id: SENDER };
const prepare = sign({ type: 'prepare', view: 0, seq: 1, digest: 'd', replica: SENDER });
const ignore = (): undefined => undefined;

function useLog({ log: { append, lastIndex, termAt, entriesFrom } }: RaftContext, state: RaftState): unknown {
  append(state, { term: 0, command: { op: 'noop' } });
  return [lastIndex(state), termAt(state, 1), entriesFrom(state, 1).length];
}

function useSigning({ sign, verify, digest }: SigningContext): unknown {
  return [sign({}).signer, verify(sign({})), verify(1), digest({ a: 1, b: 2 }) === digest({ b: 2, a: 1 })];
}

function dispatchEvents(functions: LoadedModule): LoadedModule {
  const { onMessage, onTimer } = functions as Partial<Record<string, (...args: unknown[]) => unknown>>;
  return {
    step: (state: object, event: NodeEvent, ctx: Context): unknown => {
      if (event.kind === 'timer') return onTimer?.(state, event.name, ctx);
      return event.kind === 'message' ? onMessage?.(state, event.message, ctx) : undefined;
    },
  };
}

const signing = [SELF, true, false, true];
const usePrimary = [(ctx: PbftContext) => [useSigning(ctx), ctx.primaryOf(5)], [signing, 'S2']] as const;
const raft = { durable: ['votedFor', 'S3'], members: [useLog, [1, 0, 1]] } as const;

export const subjects: readonly Subject[] = [
  {
    ...raft,
    part: 'follower',
    section: 'RaftContext',
    handler: 'onAppendEntries',
    message: appendEntries,
    returned: 'is sent',
  },
  {
    ...raft,
    part: 'channel',
    section: 'RaftContext',
    handler: 'onCommitAdvanced',
    message: appendEntries,
    hasOnTimer: true,
  },
  {
    ...raft,
    part: 'store',
    section: 'StoreContext',
    handler: 'onRequest',
    message: { type: 'read', key: 'x', clientId: 'C1', seq: 1 } as Message,
    returned: 'is sent',
  },
  {
    part: 'prepare',
    section: 'PaxosContext',
    handler: 'onPrepare',
    message: { type: 'prepare', n: ballot } as Message,
    durable: ['acceptedV', 'x'],
    returned: 'is sent',
    members: [({ compare }: PaxosContext) => compare(ballot, ballot), 0],
  },
  {
    part: 'replica',
    section: 'MultiPaxosContext',
    handler: 'onPrepare',
    message: { type: 'prepare', n: ballot, fromSlot: 1 } as Message,
    durable: ['promised', ballot],
    returned: 'is sent',
    members: [({ compare, nextBallot }: MultiPaxosContext) => compare(nextBallot(ballot), ballot) > 0, true],
  },
  {
    part: 'pbft',
    section: 'PbftContext',
    handler: 'onPrepare',
    message: prepare,
    returned: 'is ignored',
    repliesAreMessages: true,
    members: usePrimary,
  },
  {
    part: 'evidence',
    section: 'EvidenceContext',
    handler: 'onMessage',
    message: prepare,
    returned: 'is ignored',
    repliesAreMessages: true,
    hasOnTimer: true,
    members: usePrimary,
  },
  {
    part: 'tendermint',
    section: 'TendermintContext',
    handler: 'onPrevote',
    message: sign({ type: 'prevote', height: 1, round: 0, id: null }),
    overrides: { onStart: ignore },
    durable: ['lockedRound', 3],
    returned: 'is ignored',
    repliesAreMessages: true,
    members: [
      (ctx: TendermintContext) => [useSigning(ctx), ctx.power('S1'), ctx.power('C1'), ctx.totalPower, ctx.isValid(1)],
      [signing, 1, 0, 4, false],
    ],
  },
  {
    ...raft,
    part: 'membership',
    section: 'MembershipContext',
    handler: 'admitsVote',
    message: requestVote,
    result: false,
  },
  {
    part: 'viewChange',
    section: 'ViewChangeContext',
    handler: 'onViewChange',
    message: sign({ type: 'view-change', view: 1, checkpoint: { seq: 0, proof: [] }, prepared: [] }),
    returned: 'is ignored',
    repliesAreMessages: true,
    members: usePrimary,
  },
  {
    part: 'viewstamped',
    section: 'VrContext',
    handler: 'onRecovery',
    message: { type: 'Recovery', nonce: 1, replica: SENDER, crashVector: {} } as Message,
    response: { type: 'RecoveryResponse', view: 0, nonce: 1 } as Message,
    returned: 'is sent',
    repliesAreMessages: true,
    members: [({ primaryOf }: VrContext) => primaryOf(5), 'S2'],
  },
  {
    part: 'lockService',
    section: 'Context',
    handler: 'onRead',
    message: { type: 'StorageRead', lock: 'a', token: 1 } as Message,
    durable: ['values', { a: 1 }],
    returned: 'is sent',
    hasPeerHandler: false,
  },
  {
    part: 'wholeRaft',
    section: 'Context',
    handler: 'onMessage',
    message: requestVote,
    durable: ['votedFor', 'S3'],
    returned: 'is sent',
    hasOnTimer: true,
    wholeNodeOf: dispatchEvents,
  },
];
