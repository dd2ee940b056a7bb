import { allOf, digest, requestOf, type Call, type Check, type Row } from '#harness/suite';
import type { PbftClientState, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#tasks/task-17-pbft';
import { deliverPrePrepare, deliverReply, fourReplicas, requestA, type ReplySpec } from './calls.ts';
import { checkAccepted, checkAssigned, checkClientResult } from './checks.ts';
import { checkCommit, checkExecuted, checkRejected } from './checks.ts';
import type { Assignment, Executed } from './checks.ts';

/** What every row for a replica has. `self` defaults to S2, and `servers` to four replicas. */
type ReplicaCase = Pick<
  Row<PbftState>,
  'name' | 'tags' | 'self' | 'servers' | 'state' | 'calls' | 'leaves' | 'explains' | 'because'
>;

/** The replica must pass `check`. */
export function replicaRow({
  self = 'S2',
  servers = fourReplicas,
  state = {},
  ...row
}: ReplicaCase & { readonly check: Check<PbftState> }): Row<PbftState> {
  return { ...row, self, servers, clients: ['C1', 'C2'], state };
}

interface PrimaryCase extends Omit<ReplicaCase, 'servers'> {
  readonly assigns: readonly Assignment[];
}

/** The replica, by default the primary S1, must multicast exactly the pre-prepares in `assigns`. */
export function primaryRow({ self = 'S1', assigns, ...row }: PrimaryCase): Row<PbftState> {
  return replicaRow({
    explains: ['no-pre-prepare', 'extra-pre-prepare'],
    ...row,
    self,
    check: checkAssigned(self, assigns),
  });
}

interface BackupCase extends Omit<ReplicaCase, 'calls' | 'explains'> {
  /** The calls before the pre-prepare arrives. */
  readonly before?: readonly Call[];
  readonly prePrepare: Signed<PrePrepare>;
  readonly accepts: boolean;
}

/** The backup must multicast a prepare for `prePrepare` if it `accepts`, and must send none for it otherwise. */
export function backupRow({
  self = 'S2',
  servers = fourReplicas,
  before = [],
  prePrepare,
  accepts,
  ...fields
}: BackupCase): Row<PbftState> {
  const row = { ...fields, self, servers, calls: [...before, deliverPrePrepare(prePrepare)] };
  return accepts
    ? replicaRow({ ...row, check: checkAccepted(row, prePrepare), explains: ['not-accepted'] })
    : replicaRow({ ...row, check: checkRejected(prePrepare, before.length === 0) });
}

interface PreparedCase extends Omit<ReplicaCase, 'explains'> {
  /** The sequence number in question, in the replica's view. Defaults to 1. */
  readonly seq?: number;
  /** The request in question. Defaults to request A. */
  readonly request?: Signed<PbftRequest>;
  readonly isPrepared: boolean;
}

/** The replica must multicast a commit for the request if it `isPrepared`, and must send none for it otherwise. */
export function preparedRow({
  self = 'S2',
  servers = fourReplicas,
  seq = 1,
  request = requestA,
  isPrepared,
  ...row
}: PreparedCase): Row<PbftState> {
  const commit = { view: row.state?.view ?? 0, seq, digest: digest(request) };
  const check = checkCommit({ self, servers }, commit, isPrepared);
  return replicaRow({ ...row, self, servers, check, explains: ['no-commit', 'unexpected-commit'] });
}

interface ExecutionCase extends ReplicaCase {
  readonly executes: readonly Executed[];
  /** A further check, which applies if the executions are right. */
  readonly check?: Check<PbftState>;
}

/** The replica must execute exactly the requests in `executes`, in that order. */
export function executionRow({ executes, check = () => undefined, ...row }: ExecutionCase): Row<PbftState> {
  return replicaRow({ ...row, check: allOf(checkExecuted(executes), check) });
}

interface ClientCase extends Pick<Row, 'name' | 'tags' | 'servers' | 'because'> {
  readonly replies: readonly (ReplySpec | Call)[];
  readonly returns?: { readonly result: Plain } | undefined;
  /** A check to use instead of `returns`. */
  readonly check?: Check<PbftClientState>;
}

/** C1 gets replies while its request 3 is pending. The last call must return `returns`, and all others undefined. */
export function clientRow({
  servers = fourReplicas,
  replies,
  returns,
  check = checkClientResult(returns),
  ...row
}: ClientCase): Row<PbftClientState> {
  return {
    ...row,
    self: 'C1',
    servers,
    state: { request: requestOf('C1', 3), timestamp: 3 },
    calls: replies.map((item) => ('call' in item ? item : deliverReply(item))),
    check,
  };
}
