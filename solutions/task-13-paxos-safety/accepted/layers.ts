// A breadth-first search that expands one depth at a time and rebuilds paths from parent links. It keeps each history
// as a sorted set of events, and goes on counting states after the first counterexample. P2C is checked by listing all
// majorities, and witnesses are minimised.

import { keyOf } from '#harness';
import type {
  Explanation,
  ModelEvent,
  ModelState,
  NodeId,
  PaxosEvent,
  PaxosModel,
  PaxosTrace,
  PromiseGiven,
  Scope,
  SearchResult,
  TraceVerdict,
  Value,
} from '#harness';

export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
  interface Visit {
    readonly key: string;
    readonly state: ModelState;
    readonly history: readonly PaxosEvent[];
  }
  const parents = new Map<string, { readonly from: string; readonly via: ModelEvent } | null>();
  let choices = 0;
  let counterexample: SearchResult['counterexample'] = null;
  const visitOf = (state: ModelState, history: readonly PaxosEvent[]): Visit => ({
    state,
    history,
    key: keyOf({ state, history }),
  });
  const addIfNew = (visit: Visit, parent: { readonly from: string; readonly via: ModelEvent } | null): boolean => {
    if (parents.has(visit.key)) return false;
    parents.set(visit.key, parent);
    if (choicesOf(model.acceptors, visit.history).size > 0) choices++;
    return true;
  };
  const pathTo = (key: string): ModelEvent[] => {
    const parent = parents.get(key);
    return parent ? [...pathTo(parent.from), parent.via] : [];
  };

  const start = visitOf(model.start, []);
  addIfNew(start, null);
  for (let layer: readonly Visit[] = [start]; layer.length > 0;) {
    const next: Visit[] = [];
    for (const visit of layer) {
      for (const via of model.events(visit.state).filter((event) => event.n <= ballots)) {
        const { state, happened } = model.step(visit.state, via);
        const before = { acceptors: model.acceptors, events: visit.history };
        for (const event of happened) {
          const violated = violatedRule(before, event);
          if (violated) counterexample ??= { violated, events: [...pathTo(visit.key), via] };
          before.events = [...before.events, event];
        }
        // Sort by key, so that the order of the events doesn't affect the visit's key.
        const history = [...new Map([...visit.history, ...happened].map((event) => [keyOf(event), event])).entries()]
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([, event]) => event);
        const reached = visitOf(state, history);
        if (addIfNew(reached, { from: visit.key, via })) next.push(reached);
      }
    }
    layer = next;
  }
  return { states: parents.size, statesWithChoice: choices, counterexample };
}

type Rule = 'PROMISE-MONO' | 'ONE-VALUE' | 'P2C' | 'AGREE';

/** Returns the rule that this event breaks, if any. The order of the earlier events doesn't matter. */
function violatedRule({ acceptors, events }: PaxosTrace, event: PaxosEvent): Rule | undefined {
  if (event.type === 'accept') {
    if (events.some((other) => other.type === 'accept' && other.n === event.n && other.v !== event.v))
      return 'ONE-VALUE';
    return hasSafeMajority(
      acceptors,
      events.filter((other) => other.type === 'promise').filter(({ n }) => n === event.n),
      event.v,
    )
      ? undefined
      : 'P2C';
  }
  if (event.type !== 'accepted') return undefined;
  if (events.some((other) => other.type === 'promise' && other.from === event.from && other.n > event.n))
    return 'PROMISE-MONO';
  const choices = choicesOf(acceptors, [...events, event]);
  return choices.size > 1 && choices.has(event.v) ? 'AGREE' : undefined;
}

/** Tries every majority of the acceptors that promised. */
function hasSafeMajority(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
  const promisers = [...new Set(promises.map(({ from }) => from))];
  const subsets = promisers.reduce<NodeId[][]>((sets, id) => [...sets, ...sets.map((set) => [...set, id])], [[]]);
  return subsets
    .filter((set) => set.length > acceptors.length / 2)
    .some((set) => {
      const reports = promises.filter(({ from, acceptedN }) => set.includes(from) && acceptedN !== null);
      return (
        reports.length === 0 ||
        reports
          .filter(({ acceptedN }) => reports.every((other) => (other.acceptedN ?? 0) <= (acceptedN ?? 0)))
          .some(({ acceptedV }) => acceptedV === v)
      );
    });
}

function choicesOf(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): ReadonlySet<Value> {
  const votes = events.filter((other) => other.type === 'accepted');
  const isChosen = (n: number, v: Value): boolean =>
    acceptors.filter((id) => votes.some((other) => other.from === id && other.n === n && other.v === v)).length >
    acceptors.length / 2;
  return new Set(votes.filter(({ n, v }) => isChosen(n, v)).map(({ v }) => v));
}

export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
  for (const [step, event] of events.entries()) {
    const before = events.slice(0, step);
    const violated = violatedRule({ acceptors, events: before }, event);
    if (violated)
      return { ok: false, violated, step, witness: minimalWitness(violated, { acceptors, events: before }, event) };
  }
  return { ok: true };
}

/** Starts with the relevant events, and drops each event that isn't needed to break the rule. */
function minimalWitness(rule: Rule, { acceptors, events }: PaxosTrace, last: PaxosEvent): readonly number[] {
  const type = { 'PROMISE-MONO': 'promise', 'ONE-VALUE': 'accept', P2C: 'promise', AGREE: 'accepted' }[rule];
  let indices = [...events.keys()].filter(
    (index) =>
      events[index]?.type === type && (rule === 'AGREE' || rule === 'PROMISE-MONO' || events[index].n === last.n),
  );
  for (const index of indices) {
    const fewer = indices.filter((other) => other !== index);
    if (violatedRule({ acceptors, events: fewer.map((other) => events[other] as PaxosEvent) }, last) === rule)
      indices = fewer;
  }
  return indices;
}

export function explain({ events }: PaxosTrace): readonly Explanation[] {
  const ballots = [...new Set(events.flatMap((event) => (event.type === 'accept' ? [event.n] : [])))];
  return ballots.map((n) => {
    const step = events.findIndex((event) => event.type === 'accept' && event.n === n);
    const reports = events
      .slice(0, step)
      .flatMap((event) =>
        event.type === 'promise' && event.n === n && event.acceptedN !== null
          ? [{ from: event.from, at: event.acceptedN }]
          : [],
      );
    const forcedBy = reports.filter(({ at }) => reports.every((other) => other.at <= at)).map(({ from }) => from);
    return { step, n, v: (events[step] as { readonly v: Value }).v, forcedBy };
  });
}
