import type { KvRequest } from '../../harness/node/kv.ts';
import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { RaftStateCopy, RaftDisk } from './accessors.ts';
import type { RaftMessage } from './messages.ts';
import type { LogEntry } from './state.ts';

export interface RaftTypes extends ProtocolTypes {
  readonly state: RaftStateCopy;
  readonly disk: RaftDisk;
  readonly message: RaftMessage | KvRequest;
  readonly entry: LogEntry;
}
