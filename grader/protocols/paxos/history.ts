import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import type { Accept, Prepare } from './messages.ts';
import { orderOf } from './ballots.ts';
import type { BallotNumber, PaxosEvent, PaxosTrace, Value } from './safety.ts';
import type { AcceptorState, Ballot } from './state.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';

/** A history event whose ballots are still in the format of the code under test. */
type RawEvent = { readonly [Field in keyof AnyEvent]: AnyEvent[Field] };
interface AnyEvent {
  readonly type: PaxosEvent['type'];
  readonly n: Ballot;
  readonly from?: NodeId;
  readonly v?: unknown;
  readonly acceptedN?: Ballot | null;
  readonly acceptedV?: unknown;
}

/**
 * Extracts the history of a run of tasks 11 and 12: promises when sent, each distinct accept request, and votes when
 * persisted. Ballot formats vary, so ballots are renumbered in order from 1.
 */
export function paxosHistory(events: readonly TraceEvent[]): PaxosTrace {
  const disks = new Map<NodeId, AcceptorState>();
  const raw: RawEvent[] = [];
  for (const event of events) {
    if (event.kind === 'begin')
      for (const [id, disk] of Object.entries(event.disks))
        if (!isClient(id)) disks.set(id, disk as unknown as AcceptorState);
    for (const item of extractEvents(event, disks))
      if (item.type !== 'accept' || !raw.some((other) => isEqual(other, item))) raw.push(item);
  }
  const numberOf = createBallotNumbering(raw);
  return { acceptors: [...disks.keys()], events: raw.map((item) => renumberEvent(item, numberOf)) };
}

function extractEvents(event: TraceEvent, disks: Map<NodeId, AcceptorState>): readonly RawEvent[] {
  if (event.kind === 'written' && disks.has(event.node)) {
    const { node: from } = event;
    const disk = event.disk as unknown as AcceptorState;
    const before = disks.get(from)?.acceptedN ?? null;
    disks.set(from, disk);
    const isVote = disk.acceptedN !== null && (before === null || orderOf(before, disk.acceptedN) !== 0);
    return isVote ? [{ type: 'accepted', from, n: disk.acceptedN as Ballot, v: disk.acceptedV }] : [];
  }
  // A `leave` event means that a node emitted an effect (its `departure`), such as a sent message.
  if (event.kind !== 'leave') return [];
  const { node: from, departure } = event;
  if (departure.kind === 'send' && departure.message.type === 'accept') {
    const { n, v } = departure.message as Accept;
    return [{ type: 'accept', n, v }];
  }
  if (
    departure.kind !== 'reply' ||
    departure.request.type !== 'prepare' ||
    !isRecord(departure.reply) ||
    departure.reply['type'] !== 'promise'
  )
    return [];
  const { acceptedN, acceptedV } = departure.reply as unknown as AcceptorState;
  return [{ type: 'promise', from, n: (departure.request as Prepare).n, acceptedN, acceptedV }];
}

function createBallotNumbering(raw: readonly RawEvent[]): (ballot: Ballot) => BallotNumber {
  const ballots = raw
    .flatMap(({ n, acceptedN }) => [n, ...(acceptedN === null || acceptedN === undefined ? [] : [acceptedN])])
    .sort(orderOf);
  const distinct = ballots.filter((item, i) => i === 0 || orderOf(item, ballots[i - 1] as Ballot) !== 0);
  return (ballot) => distinct.findIndex((item) => orderOf(item, ballot) === 0) + 1;
}

function renumberEvent({ n, acceptedN, ...rest }: RawEvent, numberOf: (ballot: Ballot) => BallotNumber): PaxosEvent {
  const reported = acceptedN === undefined ? {} : { acceptedN: acceptedN === null ? null : numberOf(acceptedN) };
  return { ...rest, n: numberOf(n), ...reported } as unknown as PaxosEvent & { readonly v: Value };
}
