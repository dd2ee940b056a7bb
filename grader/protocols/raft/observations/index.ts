import type { ObservationInput } from '../../../harness/protocol/observations.ts';
import { observeApplyChannel, type ApplyChannelObservations } from './channel.ts';
import { observeClients, type ClientObservations } from './clients.ts';
import { observeReplication, type ReplicationObservations } from './live.ts';
import { observeLogs, type LogObservations } from './logs.ts';
import { observeStalls, type StallObservations } from './stalls.ts';

/** Facts extracted from failed Raft tests, which diagnosis matches against known mistakes. */
export interface RaftObservations extends LogObservations {
  /** The timing of replication and commits. */
  readonly live: ReplicationObservations;
  /** What a cluster kept repeating when its run ended. */
  readonly stalls: StallObservations;
  /** Applying entries, and the delays it caused. */
  readonly channel: ApplyChannelObservations;
  /** Client operations and how servers handled them. */
  readonly clients: ClientObservations;
}

export function observeRaft({ traces, endings = traces }: ObservationInput): RaftObservations {
  return {
    ...observeLogs(traces),
    live: observeReplication(traces),
    stalls: observeStalls(endings),
    channel: observeApplyChannel(traces),
    clients: observeClients(traces),
  };
}
