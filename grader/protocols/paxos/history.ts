import { isEqual } from '../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import type { PaxosReply } from './messages.ts';
import { orderOf } from './ballots.ts';
import type { BallotNumber, PaxosEvent, PaxosTrace } from './safety.ts';
import type { Ballot } from './state.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { emissionOf, type TypedEvent } from '../../harness/trace/typed-events.ts';
import type { PaxosTypes, AcceptorDisk } from './trace-types.ts';

/** A history event whose ballots are still in the format of the code under test. */
interface RawEvent {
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
  const disks = new Map<NodeId, AcceptorDisk>();
  const raw: RawEvent[] = [];
  for (const event of events as readonly TypedEvent<PaxosTypes>[]) {
    if (event.kind === 'begin')
      for (const [id, disk] of Object.entries(event.disks)) if (!isClient(id)) disks.set(id, disk);
    for (const item of extractEvents(event, disks))
      if (item.type !== 'accept' || !raw.some((other) => isEqual(other, item))) raw.push(item);
  }
  const numberOf = createBallotNumbering(raw);
  return { acceptors: [...disks.keys()], events: raw.map((item) => renumberEvent(item, numberOf)) };
}

function extractEvents(event: TypedEvent<PaxosTypes>, disks: Map<NodeId, AcceptorDisk>): readonly RawEvent[] {
  if (event.kind === 'written' && disks.has(event.node)) {
    const { node: from, disk } = event;
    const before = disks.get(from)?.acceptedN ?? null;
    disks.set(from, disk);
    const isVote = disk.acceptedN !== null && (before === null || orderOf(before, disk.acceptedN) !== 0);
    return isVote ? [{ type: 'accepted', from, n: disk.acceptedN, v: disk.acceptedV }] : [];
  }
  const emission = emissionOf(event);
  if (!emission) return [];
  const { node: from, effect } = emission;
  if (effect.kind === 'send' && effect.message.type === 'accept')
    return [{ type: 'accept', n: effect.message.n, v: effect.message.v }];
  if (effect.kind !== 'reply' || effect.request.type !== 'prepare') return [];
  const reply = effect.reply as PaxosReply | null | undefined;
  if (reply?.type !== 'promise') return [];
  return [{ type: 'promise', from, n: effect.request.n, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV }];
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
  return { ...rest, n: numberOf(n), ...reported } as PaxosEvent;
}
