/** Chooses the events that explain a violation, from what the servers reported. */
import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import { isKvRequest } from '../../../harness/node/kv.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import { isWrappedMessage, type WholeRaftTypes } from '../trace-types.ts';
import { isElection, isTruncation, type Step } from './step-changes.ts';

type Event = TypedEvent<WholeRaftTypes>;

/** Enough for a request that was executed twice, and another one in between. */
const UPDATES_MAX = 3;

/** Returns the most telling events first. The last of `trace` is the violation. */
export function explainViolation(trace: readonly TraceEvent[]): readonly TraceEvent[] {
  const events = trace as readonly Event[];
  const last = events.at(-1);
  const effect = last?.kind === 'leave' ? last.departure : undefined;
  if (effect?.kind === 'decide') return explainLeaders(events, effect.value.$leads);
  const firstApply = effect?.kind === 'apply' ? events.find(appliesIndex(effect.index)) : undefined;
  if (!firstApply || effect?.kind !== 'apply') return explainReply(events);
  // If the entries are equal, the state machines differ, so the key's earlier updates matter.
  const key = /"key":"([^"]*)"/.exec(canonicalText(effect.entry))?.[1];
  const isSameEntry =
    firstApply.kind === 'leave' &&
    firstApply.departure.kind === 'apply' &&
    isEqual(firstApply.departure.entry, effect.entry);
  const updates = isSameEntry && key !== undefined ? firstUpdatesOf(key, events).reverse().slice(0, UPDATES_MAX) : [];
  return [firstApply, ...updates, ...explainEntries(events, firstApply)];
}

/** The term's wins, the last vote for each, and the crashes, in which a server may have forgotten a vote. */
function explainLeaders(events: readonly Event[], term: number): readonly Event[] {
  const wins = electionsIn(events).filter(({ after }) => after.$status?.term === term);
  const votes = wins.flatMap((win) => lastRequestBefore(events, win) ?? []);
  const crashes = latestCrashes(events);
  const restarts = events.filter(({ kind }) => kind === 'restart').reverse();
  const isOfVoter = (event: Event): boolean => votes.some(({ node }) => 'node' in event && event.node === node);
  const candidacies = wins.flatMap(
    ({ node }) => stepsIn(events).find((step) => step.node === node && step.after.$status?.term === term) ?? [],
  );
  return [
    ...wins,
    ...votes,
    ...crashes.filter(isOfVoter).slice(0, 1),
    ...restarts.filter(isOfVoter).slice(0, 1),
    ...crashes.slice(0, 1),
    ...candidacies,
  ];
}

/** Returns the step in which the server whose message decided the election last heard from the winner. */
function lastRequestBefore(events: readonly Event[], win: Step): Step | undefined {
  const { event: trigger, node: winner } = win;
  if (!('from' in trigger)) return undefined;
  const requests = stepsIn(events.slice(0, events.indexOf(win))).filter(
    ({ node, event }) => node === trigger.from && event.kind === 'message' && event.from === winner,
  );
  return requests.at(-1);
}

/** What may have lost the entry that `firstApply` applied: crashes, truncations and new leaders. */
function explainEntries(events: readonly Event[], firstApply: Event): readonly Event[] {
  const at = events.indexOf(firstApply);
  const [before, between] = [events.slice(0, at), events.slice(at)];
  const [winsBefore, winsBetween] = [electionsIn(before).reverse(), electionsIn(between).reverse()];
  const crashes = latestCrashes(events);
  return [
    ...winsBetween.slice(0, 1),
    ...stepsIn(between).filter(isTruncation).slice(0, 1),
    ...crashes.slice(0, 1),
    ...winsBetween.slice(1),
    ...winsBefore.slice(0, 1),
    ...stepsIn(before).filter(isTruncation).slice(-1),
    ...winsBefore.slice(1),
    ...crashes,
  ];
}

/** The latest reply to a client, the entries that last changed its key, and the latest crash and change of leader. */
function explainReply(events: readonly Event[]): readonly Event[] {
  const reply = events.findLast(
    (event) => event.kind === 'leave' && event.departure.kind === 'reply' && !isWrappedMessage(event.departure.request),
  );
  const request = reply?.kind === 'leave' && reply.departure.kind === 'reply' ? reply.departure.request : undefined;
  const updates = request && isKvRequest(request) ? firstUpdatesOf(request.key, events).reverse() : [];
  const wins = electionsIn(events);
  return [
    ...(reply ? [reply] : []),
    ...updates.slice(0, UPDATES_MAX),
    ...latestCrashes(events).slice(0, 1),
    ...wins.slice(1).reverse(),
  ];
}

/** Returns the first apply of each entry that names the key, except reads. An entry of another form is missed. */
function firstUpdatesOf(key: string, events: readonly Event[]): Event[] {
  const byIndex = new Map<number, Event>();
  for (const event of events) {
    if (event.kind !== 'leave' || event.departure.kind !== 'apply') continue;
    const { index, entry } = event.departure;
    const text = canonicalText(entry);
    if (!byIndex.has(index) && text.includes(`:${canonicalText(key)}`) && /"(?:write|cas)"/.test(text))
      byIndex.set(index, event);
  }
  return [...byIndex.values()];
}

const appliesIndex =
  (index: number) =>
  (event: Event): boolean =>
    event.kind === 'leave' && event.departure.kind === 'apply' && event.departure.index === index;

function stepsIn(events: readonly Event[]): Step[] {
  return events.filter((event) => event.kind === 'step');
}

function electionsIn(events: readonly Event[]): Step[] {
  return stepsIn(events).filter(isElection);
}

function latestCrashes(events: readonly Event[]): Event[] {
  return events.filter(({ kind }) => kind === 'crash').reverse();
}
