import { frozenCopy, isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isPbftMessage, type Invoke, type PbftMessage } from './messages.ts';
import { formatSlot } from './accessors.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { describeStages } from '../../harness/cluster/scenario.ts';
import { sendsIn } from '../../harness/trace/typed-events.ts';

/** Returns the PBFT messages sent in a trace, in order. */
function sentMessagesIn(
  events: readonly TraceEvent[],
): readonly { readonly node: NodeId; readonly message: PbftMessage }[] {
  return sendsIn(events).flatMap(({ node, effect: { message } }) =>
    isPbftMessage(message) ? [{ node, message }] : [],
  );
}

/**
 * Describes how far a request has progressed. Uses sent messages, because each solution structures its log differently.
 */
function describeProgress(
  invocation: unknown,
  servers: readonly { readonly id: NodeId }[],
  events: readonly TraceEvent[],
): string | undefined {
  const sent = sentMessagesIn(events);
  const { op } = (invocation ?? {}) as Partial<Invoke>;
  const request = sent.findLast(({ message }) => message.type === 'request' && isEqual(message.op, op))?.message;
  if (request?.type !== 'request') return undefined;
  const { client, timestamp } = request;
  const proposal = sent.findLast(
    ({ message }) =>
      message.type === 'pre-prepare' && message.request.client === client && message.request.timestamp === timestamp,
  )?.message;
  if (proposal?.type !== 'pre-prepare') return 'no primary has sent a pre-prepare for the request';
  const { view, seq, digest } = proposal;
  const hasSent =
    (type: 'prepare' | 'commit') =>
    ({ id }: { readonly id: NodeId }): boolean =>
      sent.some(
        ({ node, message }) =>
          node === id &&
          message.type === type &&
          message.view === view &&
          message.seq === seq &&
          message.digest === digest,
      );
  return describeStages(`the request has ${formatSlot(proposal)}`, servers, {
    'prepare sent by': hasSent('prepare'),
    'commit sent by': hasSent('commit'),
    'reply sent by': ({ id }) =>
      sent.some(
        ({ node, message }) =>
          node === id && message.type === 'reply' && message.client === client && message.timestamp === timestamp,
      ),
  });
}

/**
 * The simulator's view of a PBFT cluster (unrelated to PBFT's view numbers). It defines liveness: every client must
 * eventually get a result. Replicas need not converge.
 */
export const pbftView = {
  leader: (): undefined => undefined,
  // `holds`, `isOf`, `lastRequest` and `explainLack` check that a final request reaches every replica. That isn't
  // required here, so they are stubs.
  holds: (): boolean => true,
  isOf: (): boolean => false,
  lastRequest: null,
  // Every client must complete this operation at the end of a run.
  lastOperations: [frozenCopy({ op: { type: 'put', key: 'last', value: 'done' } } satisfies Invoke)],
  isSuccess: (answer: unknown): boolean => typeof answer === 'object' && answer !== null && 'result' in answer,
  // The network may also duplicate client messages.
  doublesClients: true,
  explainLack: (): string => '',
  whereIs: describeProgress,
  liveness: {
    id: 'LIVE',
    name: 'Progress',
    statement:
      'With a correct primary and at most f faulty replicas, every request is eventually executed and answered',
    source: 'Castro & Liskov 1999, §3',
  },
};
