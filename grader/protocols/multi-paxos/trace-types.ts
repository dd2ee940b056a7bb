import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { Command } from '../raft/state.ts';
import type { MultiPaxosMessage } from './messages.ts';
import type { ReplicaState } from './state.ts';

export interface MultiPaxosTypes extends ProtocolTypes {
  readonly state: Readonly<ReplicaState>;
  readonly disk: Readonly<Pick<ReplicaState, 'promised' | 'accepted'>>;
  readonly message: MultiPaxosMessage;
  readonly entry: Command;
}
