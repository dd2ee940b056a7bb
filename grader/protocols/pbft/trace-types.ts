import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { PbftRequest } from './messages.ts';

/** Messages stay untyped, because Byzantine replicas send malformed ones. Narrow them with `isPbftMessage`. */
export interface PbftTypes extends ProtocolTypes {
  readonly entry: PbftRequest;
}
