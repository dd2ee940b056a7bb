import type { NodeId, RequestId } from '../../harness/node/node.ts';
import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { Command, Machine } from '../raft/state.ts';

/** The part of a replica's state that view changes and recovery use. A crash erases all of it. VR Revisited, Fig. 2. */
export interface VrState {
  view: number;
  status: 'normal' | 'view-change' | 'recovering';
  /** The latest view in which the status was `normal`. */
  lastNormalView: number;
  /** `log[0]` is operation 1, so the paper's op-number is the length. */
  log: readonly Command[];
  /** The number of operations known to be committed. */
  commitNumber: number;
  /** Differs after each restart. */
  readonly nonce: number;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** The latest known incarnation of each replica that has restarted. Michael et al. 2017, §4. */
export type CrashVector = Readonly<Record<NodeId, number>>;

/** The whole state, including that of the supplied normal operation. */
export interface Replica extends VrState {
  /** The cluster size. */
  readonly replicas: number;
  crashVector: CrashVector;
  /** At the primary: the log length that each backup has acknowledged in this view. */
  acknowledged: Record<NodeId, number>;
  /** At the primary: unanswered client requests, by op-number. */
  waiting: Record<number, RequestId>;
  executed: number;
  machine: Machine;
}

export function freshReplica(id: NodeId, peers: readonly NodeId[], incarnation = 0): Replica {
  return {
    view: 0,
    status: incarnation === 0 ? 'normal' : 'recovering',
    lastNormalView: 0,
    log: [],
    commitNumber: 0,
    nonce: incarnation,
    own: {},
    replicas: peers.length + 1,
    crashVector: incarnation === 0 ? {} : { [id]: incarnation },
    acknowledged: {},
    waiting: {},
    executed: 0,
    machine: {},
  };
}

export interface VrTypes extends ProtocolTypes {
  readonly state: Readonly<Replica>;
}
