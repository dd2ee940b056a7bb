import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import { ask } from '../../harness/suite/scenarios/script.ts';
import type { ForgedMessage } from '../../harness/explore/model.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Invoke, PbftCommit, PbftPrepare, PbftRequest, PrePrepare } from './messages.ts';
import type { MachineOp } from './machine.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { digest, simulatedSigner } from '../../harness/signing/simulated-crypto.ts';

export { digest };

/** Signs `content` as `node`. Tests may sign for any node. */
export function signedBy<Content extends object>(node: NodeId, content: Content): Signed<Content> {
  return simulatedSigner(node).sign(content);
}

export function isSignedBy(node: NodeId, message: unknown): boolean {
  return simulatedSigner(node).verify(message) && (message as Signed<object>).signer === node;
}

/** Builds an operation that stores a value and returns the previous one. */
export const put = (key: string, value: Plain): MachineOp => ({ type: 'put', key, value });

/** Builds the message that asks a client node to submit `op`. */
export const invoke = (op: Plain): Invoke => ({ op });

/** Builds the test-scenario step that makes `client` submit `op`. */
export const invokes = (client: NodeId, op: Plain): ScriptStep => ask(client, invoke(op));

export function requestOf(
  client: NodeId,
  timestamp: number,
  op: Plain = put('x', `${client} ${timestamp}`),
): Signed<PbftRequest> {
  return signedBy(client, { type: 'request', op, timestamp, client });
}

/** Returns builders for the signed pre-prepare, prepare and commit of one request at one view and sequence number. */
export function pbftMessages(
  request: Signed<PbftRequest>,
  { view = 0, seq = 1 }: { readonly view?: number; readonly seq?: number } = {},
) {
  const fields = { view, seq, digest: digest(request) };
  return {
    digest: fields.digest,
    prePrepare: (primary: NodeId = 'S1'): Signed<PrePrepare> =>
      signedBy(primary, { type: 'pre-prepare', ...fields, request }),
    prepare: (replica: NodeId): Signed<PbftPrepare> => signedBy(replica, { type: 'prepare', ...fields, replica }),
    commit: (replica: NodeId): Signed<PbftCommit> => signedBy(replica, { type: 'commit', ...fields, replica }),
  };
}

type MessageBuilders = ReturnType<typeof pbftMessages>;
type Kind = 'pre-prepare' | 'prepare' | 'commit';

export interface ForgeryOptions {
  /** Recipients. Defaults to all correct replicas. */
  readonly to?: readonly NodeId[];
  /** Message types. Defaults to all three. */
  readonly kinds?: readonly Kind[];
  /** Replicas to impersonate in additional votes, which still bear the faulty replica's signature. */
  readonly names?: readonly NodeId[];
}

/**
 * Returns every pre-prepare, prepare and commit that the faulty replica `from` can sign for these requests. State-space
 * exploration may inject each at any point to search for attacks.
 */
export function forgeriesOf(
  from: NodeId,
  requests: readonly MessageBuilders[],
  { to, kinds = ['pre-prepare', 'prepare', 'commit'], names = [] }: ForgeryOptions = {},
): readonly ForgedMessage[] {
  const messages = requests.flatMap((builders) => [
    builders.prePrepare(from),
    ...[from, ...names].flatMap((name) => [
      signedBy(from, builders.prepare(name)),
      signedBy(from, builders.commit(name)),
    ]),
  ]);
  return messages.filter(({ type }) => kinds.includes(type)).map((message) => ({ from, ...(to && { to }), message }));
}
