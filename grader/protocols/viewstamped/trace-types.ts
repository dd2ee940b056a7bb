import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { Replica } from './state.ts';

export interface VrTypes extends ProtocolTypes {
  readonly state: Readonly<Replica>;
}
