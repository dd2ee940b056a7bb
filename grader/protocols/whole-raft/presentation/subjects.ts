/** Names the values that a failure is about, from what the servers reported and whatever their states look like. */
import { isEqual } from '../../../harness/kernel/plain.ts';
import { historyOf } from '../../../explain/story/value-history.ts';
import { isFaultEvent, type StateCopy, type TraceEvent } from '../../../harness/trace/events.ts';
import { copiesOf, membersNamed, membersOf, type Subject } from '../../../harness/trace/subject.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import type { WholeRaftTypes } from '../trace-types.ts';
import { appliesIn, requestIn, type Apply } from './applies.ts';
import { formatValue } from './format-value.ts';
import { isElection, type Step } from './step-changes.ts';

type Event = TypedEvent<WholeRaftTypes>;
type State = WholeRaftTypes['state'];

export function subjectsOf(trace: readonly TraceEvent[], isStall: boolean): readonly Subject[] {
  const events = trace as readonly Event[];
  if (isStall) {
    const highest = appliesIn(events)
      .toSorted((a, b) => b.index - a.index)
      .slice(0, 1);
    return [...undisturbedWins(events).map(leadershipOf), ...highest.map((apply) => namedEntry(apply, events))];
  }
  const [last] = appliesIn(events.slice(-1));
  const first = last && appliesIn(events).find(({ index }) => index === last.index);
  if (!last || !first) return [];
  // Nobody has applied this index before, so what matters is who stores the entry.
  if (first.event === last.event) return [namedEntry(last, events)];
  if (!isEqual(first.entry, last.entry)) return conflictingEntries(events, first, last);
  // The entries are equal, so the state machines differ: in the request's key, or in its client's session.
  const request = requestIn(last.entry);
  return request ? [request['key'], request['clientId']].map((name) => membersNamed(String(name))) : [];
}

function conflictingEntries(events: readonly Event[], first: Apply, last: Apply): readonly Subject[] {
  const applied = namedEntry(first, events);
  const firstAt = events.indexOf(first.event);
  const lacking = winsIn(events).filter(
    ({ after }) => applied.read(after) === undefined && !applied.mayDiscard?.(after),
  );
  // The leader that lacks the entry may have been elected before the entry was applied.
  const win =
    lacking.find((step) => events.indexOf(step) > firstAt) ?? lacking.filter((step) => step.node !== first.node).at(-1);
  return [
    applied,
    { nodes: [last.node], ...copiesOfEntry(last.entry, events) },
    ...(win ? [{ isBackground: true, ...leadershipOf(win) } as const] : []),
  ];
}

function namedEntry({ entry }: Apply, events: readonly Event[]): Subject {
  const request = requestIn(entry);
  const name = request ? `the entry with ${formatValue(request)}` : `the entry ${formatValue(entry)}`;
  return { name, ...copiesOfEntry(entry, events) };
}

/** Follows an entry in the durable fields. A design may report another object than it stores, with the same request. */
function copiesOfEntry(entry: unknown, events: readonly Event[]): Subject {
  const index = appliesIn(events).find((apply) => isEqual(apply.entry, entry))?.index ?? 0;
  const follow = (value: unknown): Subject => {
    const copies = copiesOf(value);
    return {
      read: (state: State) => copies.read(durablePartOf(state)),
      mayDiscard: ({ $status }: State) => ($status?.lastApplied ?? 0) >= index,
    };
  };
  // An empty entry, such as null, is equal to much else.
  if (membersOf(entry).length === 0) return { read: () => undefined };
  const whole = follow(entry);
  const request = requestIn(entry);
  return request && historyOf(whole, events).length === 0 ? follow(request) : whole;
}

/** Until `durableFields` is written, the whole state counts. */
function durablePartOf(state: State): StateCopy {
  const { $durable = [] } = state;
  return $durable.length === 0 ? state : Object.fromEntries($durable.map((field) => [field, state[field]]));
}

/** Follows whether a server still leads the term that it won in this step. */
function leadershipOf({ node, after }: Step): Subject {
  const term = after.$status?.term;
  return { nodes: [node], read: ({ $status }: State) => ($status?.isLeader && $status.term === term) || undefined };
}

/** Returns the last two wins, unless the second came before the last fault and so had already ended the first. */
function undisturbedWins(events: readonly Event[]): readonly Step[] {
  const wins = winsIn(events).slice(-2);
  const last = wins.at(-1);
  return last && events.indexOf(last) < events.findLastIndex(isFaultEvent) ? [last] : wins;
}

function winsIn(events: readonly Event[]): readonly Step[] {
  return events.filter((event) => event.kind === 'step').filter(isElection);
}
