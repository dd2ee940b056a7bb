// Applies the lesson's rule for P2C to the votes that the promising acceptors cast, and ignores what their promises
// report. A promise that hides a vote is then caught at the proposal, before a second value is chosen. The search
// checks whole histories.

import { keyOf, SearchQueue } from '#harness';
import type {
  BallotNumber,
  Explanation,
  ModelEvent,
  ModelState,
  NodeId,
  PaxosEvent,
  PaxosModel,
  PaxosRule,
  PaxosTrace,
  Scope,
  SearchResult,
  TraceVerdict,
  ValueProposed,
  VoteCast,
} from '#harness';

export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
  for (const [step, event] of events.entries()) {
    const earlier = events.slice(0, step);
    const violated = violatedRule({ acceptors, events: earlier }, event);
    if (violated === undefined) continue;
    const witness = earlier.flatMap((other, index) => (isWitness(violated, event, other) ? [index] : []));
    return { ok: false, violated, step, witness };
  }
  return { ok: true };
}

function violatedRule(earlier: PaxosTrace, event: PaxosEvent): PaxosRule | undefined {
  const hasWitness = (rule: PaxosRule): boolean => earlier.events.some((other) => isWitness(rule, event, other));
  if (event.type === 'promise') return undefined;
  if (event.type === 'accept') {
    if (hasWitness('ONE-VALUE')) return 'ONE-VALUE';
    return isAllowed(earlier, event) ? undefined : 'P2C';
  }
  if (hasWitness('PROMISE-MONO')) return 'PROMISE-MONO';
  return countChosen({ ...earlier, events: [...earlier.events, event] }) > 1 ? 'AGREE' : undefined;
}

/** Whether the earlier event `other` helps to show that `event` breaks the rule. */
function isWitness(rule: PaxosRule, event: PaxosEvent, other: PaxosEvent): boolean {
  switch (rule) {
    case 'PROMISE-MONO':
      return event.type === 'accepted' && other.type === 'promise' && other.from === event.from && other.n > event.n;
    case 'ONE-VALUE':
      return event.type === 'accept' && other.type === 'accept' && other.n === event.n && other.v !== event.v;
    case 'P2C':
      return other.type === 'promise' ? other.n === event.n : other.type === 'accepted' && other.n < event.n;
    case 'AGREE':
      return other.type === 'accepted';
  }
}

/** Sorts the promisers by their highest votes. Each prefix with a majority is a set that the proposer may have heard. */
function isAllowed({ acceptors, events }: PaxosTrace, { n, v }: ValueProposed): boolean {
  const promisers = acceptors.filter((id) =>
    events.some((event) => event.type === 'promise' && event.from === id && event.n === n),
  );
  return promisers
    .map((id) => highestVote(events, id, n) ?? null)
    .toSorted((a, b) => (a?.n ?? 0) - (b?.n ?? 0))
    .some((vote, i) => 2 * (i + 1) > acceptors.length && (vote === null || vote.v === v));
}

function highestVote(events: readonly PaxosEvent[], acceptor: NodeId, below: BallotNumber): VoteCast | undefined {
  return events
    .filter((event) => event.type === 'accepted')
    .filter(({ from, n }) => from === acceptor && n < below)
    .toSorted((a, b) => b.n - a.n)[0];
}

/** Counts the different values that have a majority under one ballot. */
function countChosen({ acceptors, events }: PaxosTrace): number {
  const votes = events.filter((event) => event.type === 'accepted');
  const isChosen = ({ n, v }: VoteCast): boolean =>
    2 * new Set(votes.filter((vote) => vote.n === n && vote.v === v).map(({ from }) => from)).size > acceptors.length;
  return new Set(votes.filter(isChosen).map(({ v }) => v)).size;
}

export function explain({ events }: PaxosTrace): readonly Explanation[] {
  return events.flatMap((event, step) => {
    const earlier = events.slice(0, step).filter(({ n }) => n === event.n);
    if (event.type !== 'accept' || earlier.some(({ type }) => type === 'accept')) return [];
    const promises = earlier.filter((other) => other.type === 'promise');
    const highest = Math.max(0, ...promises.map(({ acceptedN }) => acceptedN ?? 0));
    const forcedBy = new Set(promises.filter(({ acceptedN }) => acceptedN === highest).map(({ from }) => from));
    return [{ step, n: event.n, v: event.v, forcedBy: [...forcedBy] }];
  });
}

interface Visit {
  readonly state: ModelState;
  readonly events: readonly PaxosEvent[];
  readonly path: readonly ModelEvent[];
}

export function explore(model: PaxosModel, scope: Scope): SearchResult {
  const { acceptors } = model;
  const queue = new SearchQueue<Visit>();
  const seen = new Set<string>();
  let statesWithChoice = 0;
  const enqueue = (visit: Visit): void => {
    const key = keyOf([visit.state, new Set(visit.events.map(keyOf))]);
    if (seen.has(key)) return;
    seen.add(key);
    if (countChosen({ acceptors, events: visit.events }) > 0) statesWithChoice++;
    queue.add(visit);
  };
  enqueue({ state: model.start, events: [], path: [] });
  for (let visit = queue.take(); visit; visit = queue.take()) {
    for (const event of model.events(visit.state).filter(({ n }) => n <= scope.ballots)) {
      const { state, happened } = model.step(visit.state, event);
      const next = { state, events: [...visit.events, ...happened], path: [...visit.path, event] };
      const verdict = checkTrace({ acceptors, events: next.events });
      if (!verdict.ok)
        return {
          states: seen.size,
          statesWithChoice,
          counterexample: { violated: verdict.violated, events: next.path },
        };
      enqueue(next);
    }
  }
  return { states: seen.size, statesWithChoice, counterexample: null };
}
