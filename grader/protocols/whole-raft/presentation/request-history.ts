/** Explains a client's wrong result by what happened to the request that last changed its key. */
import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import { historyOf } from '../../../explain/story/value-history.ts';
import { isResultCode, type KvError } from '../../../harness/node/kv.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { copiesOf, membersNamed } from '../../../harness/trace/subject.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import type { WholeRaftTypes } from '../trace-types.ts';
import { appliesIn, requestIn, type Apply } from './applies.ts';

type Event = TypedEvent<WholeRaftTypes>;

export function explainWrongResult(trace: readonly TraceEvent[]): readonly TraceEvent[] {
  const events = trace as readonly Event[];
  const last = events.at(-1);
  const operation = last?.kind === 'leave' && last.departure.kind === 'answer' ? last.departure.request : undefined;
  if (!isRecord(operation)) return [];
  const updates = appliesIn(events).filter(({ entry }) => {
    const request = requestIn(entry);
    return request !== undefined && request['key'] === operation['key'] && request['type'] !== 'read';
  });
  const byIndex = updates.toSorted((a, b) => a.index - b.index);
  const [latest, latestSuccess] = [byIndex.at(-1), byIndex.findLast(({ result }) => !isError(result))];
  const repeated = [latest, latestSuccess].map((update) => (update ? earlierExecution(events, updates, update) : []));
  return [latestSuccess ? denialOf(events, latestSuccess) : [], ...repeated].find((found) => found.length > 0) ?? [];
}

/** If the request is also in another entry, returns that entry's first apply, and where the server forgot the client. */
function earlierExecution(events: readonly Event[], updates: readonly Apply[], update: Apply): readonly TraceEvent[] {
  const request = requestIn(update.entry);
  const earlier = updates.find(({ index, entry }) => index < update.index && isEqual(requestIn(entry), request));
  if (!earlier) return [];
  const server = updates.at(-1)?.node;
  const session = historyOf(membersNamed(String(request?.['clientId'])), events);
  const loss = session.findLast(({ node, isLoss }) => isLoss && node === server);
  return loss ? [earlier.event, loss.event] : [earlier.event];
}

/** If no reply reports the request's result, returns the first error from a server that had stored the request. */
function denialOf(events: readonly Event[], { entry }: Apply): readonly TraceEvent[] {
  const request = requestIn(entry);
  const replies = events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'reply' && isEqual(event.departure.request, request)
      ? [{ event, reply: event.departure.reply }]
      : [],
  );
  if (replies.some(({ reply }) => !isError(reply) || isResultCode(reply.code))) return [];
  const stores = historyOf(copiesOf(request), events);
  const denial = replies.find(({ event }) =>
    stores.some((store) => store.node === event.node && events.indexOf(store.event as Event) < events.indexOf(event)),
  );
  return denial ? [denial.event] : [];
}

function isError(reply: unknown): reply is KvError {
  return isRecord(reply) && reply['type'] === 'error';
}
