// A recursive depth-first search that checks the whole history at every visit. checkTrace applies one rule after
// another to the complete trace, so it may report a later violation than the reference does.

import { keyOf } from '#harness';
import type {
  Explanation,
  ModelEvent,
  ModelState,
  NodeId,
  PaxosEvent,
  PaxosModel,
  PaxosRule,
  PaxosTrace,
  PromiseGiven,
  Scope,
  SearchResult,
  TraceVerdict,
  ValueProposed,
  VoteCast,
} from '#harness';

export function checkTrace(trace: PaxosTrace): TraceVerdict {
  for (const rule of [checkPromises, checkOneValue, checkP2c, checkAgreement]) {
    const violation = rule(trace);
    if (violation) return { ok: false, ...violation };
  }
  return { ok: true };
}

interface Violation {
  readonly violated: PaxosRule;
  readonly step: number;
  readonly witness: readonly number[];
}

interface Indexed<E extends PaxosEvent> {
  readonly at: number;
  readonly event: E;
}

function eventsOfType<T extends PaxosEvent['type']>(
  events: readonly PaxosEvent[],
  type: T,
): Indexed<Extract<PaxosEvent, { type: T }>>[] {
  return events.flatMap((event, at) =>
    event.type === type ? [{ at, event: event as Extract<PaxosEvent, { type: T }> }] : [],
  );
}

function checkPromises({ events }: PaxosTrace): Violation | undefined {
  const promises: Indexed<PromiseGiven>[] = eventsOfType(events, 'promise');
  for (const { at: step, event } of eventsOfType(events, 'accepted')) {
    const broken = promises.find(
      (other) => other.at < step && other.event.from === event.from && other.event.n > event.n,
    );
    if (broken) return { violated: 'PROMISE-MONO', step, witness: [broken.at] };
  }
  return undefined;
}

function checkOneValue({ events }: PaxosTrace): Violation | undefined {
  const proposals: Indexed<ValueProposed>[] = eventsOfType(events, 'accept');
  for (const { at: step, event } of proposals) {
    const conflict = proposals.find(
      (other) => other.at < step && other.event.n === event.n && !Object.is(other.event.v, event.v),
    );
    if (conflict) return { violated: 'ONE-VALUE', step, witness: [conflict.at] };
  }
  return undefined;
}

function checkP2c({ acceptors, events }: PaxosTrace): Violation | undefined {
  const majority = Math.floor(acceptors.length / 2) + 1;
  for (const { at: step, event } of eventsOfType(events, 'accept')) {
    const promises = eventsOfType(events, 'promise').filter((other) => other.at < step && other.event.n === event.n);
    // Each ballot that was reported with this value may be the highest one in a majority. -1 stands for no vote.
    const limits = [
      -1,
      ...promises
        .filter((other) => other.event.acceptedN !== null && Object.is(other.event.acceptedV, event.v))
        .map((other) => other.event.acceptedN as number),
    ];
    const isSafe = limits.some(
      (limit) =>
        new Set(promises.filter((other) => (other.event.acceptedN ?? -1) <= limit).map((other) => other.event.from))
          .size >= majority,
    );
    if (!isSafe) return { violated: 'P2C', step, witness: promises.map(({ at }) => at) };
  }
  return undefined;
}

/** Groups the voters by ballot and value, and compares each chosen value with the first chosen value. */
function checkAgreement({ acceptors, events }: PaxosTrace): Violation | undefined {
  const voters: Record<string, Set<NodeId>> = {};
  let first: VoteCast | undefined;
  for (const { at: step, event } of eventsOfType(events, 'accepted')) {
    const group = (voters[`${event.n} ${JSON.stringify(event.v)}`] ??= new Set());
    group.add(event.from);
    if (group.size * 2 <= acceptors.length) continue;
    first ??= event;
    const { n, v } = first;
    if (Object.is(v, event.v)) continue;
    const witness = eventsOfType(events, 'accepted').filter(
      (other) => other.at < step && ((other.event.n === n && Object.is(other.event.v, v)) || other.event.n === event.n),
    );
    return { violated: 'AGREE', step, witness: witness.map(({ at }) => at) };
  }
  return undefined;
}

export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
  const hasChoiceByKey = new Map<string, boolean>();
  const path: ModelEvent[] = [];
  let counterexample: SearchResult['counterexample'] = null;

  function visit(state: ModelState, events: readonly PaxosEvent[]): boolean {
    const key = `${keyOf(state)} ${[...new Set(events.map(keyOf))].sort().join(' ')}`;
    const isKnown = hasChoiceByKey.has(key);
    const trace = { acceptors: model.acceptors, events };
    if (!isKnown) hasChoiceByKey.set(key, hasChoice(trace));
    // The key ignores order and repetition, so a history with a known key can still break a rule.
    const verdict = checkTrace(trace);
    if (!verdict.ok) {
      counterexample = { violated: verdict.violated, events: [...path] };
      return true;
    }
    if (isKnown) return false;
    for (const event of model.events(state).filter(({ n }) => n <= ballots)) {
      const next = model.step(state, event);
      path.push(event);
      if (visit(next.state, [...events, ...next.happened])) return true;
      path.pop();
    }
    return false;
  }

  visit(model.start, []);
  const states = [...hasChoiceByKey.values()];
  return { states: states.length, statesWithChoice: states.filter((isChosen) => isChosen).length, counterexample };
}

function hasChoice({ acceptors, events }: PaxosTrace): boolean {
  const votes = eventsOfType(events, 'accepted');
  return votes.some(
    ({ event: { n, v } }) =>
      new Set(votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).map(({ event }) => event.from)).size *
        2 >
      acceptors.length,
  );
}

export function explain({ events }: PaxosTrace): readonly Explanation[] {
  const proposals = eventsOfType(events, 'accept');
  return proposals
    .filter(({ event }, i) => proposals.findIndex((other) => other.event.n === event.n) === i)
    .map(({ at: step, event: { n, v } }) => {
      const reports = eventsOfType(events, 'promise').filter(
        (other) => other.at < step && other.event.n === n && other.event.acceptedN !== null,
      );
      const highest = reports.reduce((best, { event }) => Math.max(best, event.acceptedN as number), -1);
      return {
        step,
        n,
        v,
        forcedBy: reports.filter(({ event }) => event.acceptedN === highest).map(({ event }) => event.from),
      };
    });
}
