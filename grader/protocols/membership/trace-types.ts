import type { ServerState } from './state.ts';
import type { RaftTypes } from '../raft/trace-types.ts';

export interface MembershipTypes extends RaftTypes {
  readonly state: Readonly<ServerState>;
  readonly disk: RaftTypes['disk'] & Pick<ServerState, 'baseConfiguration' | 'log'>;
}
