import { frozenCopy, isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isPbftMessage, type Invoke, type PbftMessage } from './messages.ts';
import { placeText } from './reading.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { stationsOf } from '../../harness/cluster/stations.ts';

/** What each node has said, in order. */
function saidIn(events: readonly TraceEvent[]): readonly { readonly node: NodeId; readonly message: PbftMessage }[] {
  return events.flatMap((event) => {
    if (event.kind !== 'leave' || event.departure.kind !== 'send' || !isPbftMessage(event.departure.message)) return [];
    return [{ node: event.node, message: event.departure.message }];
  });
}

/** What replicas keep has whatever shape they like, so what they have said tells how far a request has come. */
function whereIs(
  asked: unknown,
  servers: readonly { readonly id: NodeId }[],
  events: readonly TraceEvent[],
): string | undefined {
  const said = saidIn(events);
  const { op } = (asked ?? {}) as Partial<Invoke>;
  const request = said.findLast(({ message }) => message.type === 'request' && isEqual(message.op, op))?.message;
  if (request?.type !== 'request') return undefined;
  const { client, timestamp } = request;
  const proposal = said.findLast(
    ({ message }) =>
      message.type === 'pre-prepare' && message.request.client === client && message.request.timestamp === timestamp,
  )?.message;
  if (proposal?.type !== 'pre-prepare') return 'no primary has given it a sequence number';
  const { view, seq, digest } = proposal;
  const hasSaid =
    (type: 'prepare' | 'commit') =>
    ({ id }: { readonly id: NodeId }): boolean =>
      said.some(
        ({ node, message }) =>
          node === id &&
          message.type === type &&
          message.view === view &&
          message.seq === seq &&
          message.digest === digest,
      );
  return stationsOf(`it has ${placeText(proposal)}`, servers, {
    'prepare sent by': hasSaid('prepare'),
    'commit sent by': hasSaid('commit'),
    'executed by': ({ id }) =>
      said.some(
        ({ node, message }) =>
          node === id && message.type === 'reply' && message.client === client && message.timestamp === timestamp,
      ),
  });
}

/** How simulations look at PBFT: replicas lack nothing, and each client must hear a result in the end. */
export const pbftView = {
  leader: (): undefined => undefined,
  holds: (): boolean => true,
  isOf: (): boolean => false,
  lastRequest: null,
  lastOperations: [frozenCopy({ op: { type: 'put', key: 'last', value: 'done' } } satisfies Invoke)],
  isSuccess: (answer: unknown): boolean => typeof answer === 'object' && answer !== null && 'result' in answer,
  doublesClients: true,
  explainLack: (): string => '',
  whereIs,
  liveness: { id: 'LIVE', name: 'Progress', source: 'Castro & Liskov 1999, §3' },
};
