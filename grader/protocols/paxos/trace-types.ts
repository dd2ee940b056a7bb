import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { PaxosMessage } from './messages.ts';
import type { AcceptorState, ProposerState } from './state.ts';

export type AcceptorDisk = Readonly<Pick<AcceptorState, 'promised' | 'acceptedN' | 'acceptedV'>>;

export interface PaxosTypes extends ProtocolTypes {
  readonly state: Readonly<AcceptorState> | Readonly<ProposerState>;
  /** Proposers are client nodes. Their disks have none of these fields. */
  readonly disk: AcceptorDisk;
  readonly message: PaxosMessage;
  readonly decision: Plain;
}
