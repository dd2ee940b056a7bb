// Checks P2C against the votes that were cast instead of those that were reported, as the TLA+ module Voting does. A
// value is safe at a ballot if, for each lower ballot, each acceptor of some majority voted for that value or can no
// longer vote. The history is summarised in a ledger, and the search is depth-first.

import { keyOf, SearchQueue } from '#harness';
import type {
  BallotNumber,
  Explanation,
  ModelEvent,
  ModelState,
  NodeId,
  PaxosEvent,
  PaxosModel,
  PaxosTrace,
  Scope,
  SearchResult,
  TraceVerdict,
  Value,
  Violated,
} from '#harness';

interface Ledger {
  /** The value of each vote, by ballot and voter. */
  readonly votes: ReadonlyMap<BallotNumber, ReadonlyMap<NodeId, Value>>;
  /** The highest ballot that each acceptor has promised. */
  readonly promised: Readonly<Record<NodeId, BallotNumber>>;
  readonly proposed: ReadonlyMap<BallotNumber, Value>;
}

const emptyLedger: Ledger = { votes: new Map(), promised: {}, proposed: new Map() };

type Rule = Violated['violated'];

function violatedRule(acceptors: readonly NodeId[], ledger: Ledger, event: PaxosEvent): Rule | undefined {
  if (event.type === 'promise') return undefined;
  const { n, v } = event;
  if (event.type === 'accept') {
    if (ledger.proposed.has(n) && ledger.proposed.get(n) !== v) return 'ONE-VALUE';
    return isSafeAt(acceptors, ledger, n, v) ? undefined : 'P2C';
  }
  if ((ledger.promised[event.from] ?? 0) > n) return 'PROMISE-MONO';
  const after = chosenValues(acceptors, withEvent(ledger, event));
  return after.length > 1 && after.includes(v) ? 'AGREE' : undefined;
}

function isSafeAt(acceptors: readonly NodeId[], { votes, promised }: Ledger, n: BallotNumber, v: Value): boolean {
  for (let lower = 1; lower < n; lower++) {
    const votesAtLower = votes.get(lower);
    // A vote under a higher ballot is a promise, too.
    const highestPromise = (id: NodeId): BallotNumber =>
      Math.max(promised[id] ?? 0, ...[...votes].flatMap(([ballot, voters]) => (voters.has(id) ? [ballot] : [])));
    const supporters = acceptors.filter((id) =>
      votesAtLower?.has(id) ? votesAtLower.get(id) === v : highestPromise(id) > lower,
    );
    if (supporters.length * 2 <= acceptors.length) return false;
  }
  return true;
}

function withEvent({ votes, promised, proposed }: Ledger, event: PaxosEvent): Ledger {
  switch (event.type) {
    case 'promise':
      return { votes, proposed, promised: { ...promised, [event.from]: Math.max(promised[event.from] ?? 0, event.n) } };
    case 'accept':
      return { votes, promised, proposed: new Map(proposed).set(event.n, event.v) };
    case 'accepted':
      return {
        promised,
        proposed,
        votes: new Map(votes).set(event.n, new Map(votes.get(event.n)).set(event.from, event.v)),
      };
  }
}

/** Returns the distinct values that have a majority under one ballot. */
function chosenValues(acceptors: readonly NodeId[], { votes }: Ledger): readonly Value[] {
  const values = [...votes.values()].flatMap((voters) =>
    [...new Set(voters.values())].filter(
      (v) => 2 * [...voters.values()].filter((item) => item === v).length > acceptors.length,
    ),
  );
  return [...new Set(values)];
}

export const checkTrace = ({ acceptors, events }: PaxosTrace): TraceVerdict => {
  let ledger = emptyLedger;
  for (const [step, event] of events.entries()) {
    const violated = violatedRule(acceptors, ledger, event);
    if (violated) return { ok: false, violated, step, witness: witnessOf(violated, events, step) };
    ledger = withEvent(ledger, event);
  }
  return { ok: true };
};

function witnessOf(rule: Rule, events: readonly PaxosEvent[], step: number): readonly number[] {
  const last = events[step] as PaxosEvent;
  const isRelevant: Readonly<Record<Rule, (event: PaxosEvent) => boolean>> = {
    'PROMISE-MONO': (event) => event.type === 'promise' && last.type === 'accepted' && event.from === last.from,
    'ONE-VALUE': (event) => event.type === 'accept' && event.n === last.n,
    P2C: (event) => event.type !== 'accept',
    AGREE: (event) => event.type === 'accepted',
  };
  return events.slice(0, step).flatMap((event, index) => (isRelevant[rule](event) ? [index] : []));
}

interface Node {
  readonly state: ModelState;
  readonly ledger: Ledger;
  readonly path: readonly ModelEvent[];
}

export const explore = (model: PaxosModel, scope: Scope): SearchResult => {
  const { acceptors } = model;
  const pending = new SearchQueue<Node>();
  const seen = new Map<string, Node>();
  const discover = (node: Node): void => {
    const key = keyOf([node.state, node.ledger]);
    if (seen.has(key)) return;
    seen.set(key, node);
    pending.add(node);
  };
  const result = (counterexample: SearchResult['counterexample']): SearchResult => ({
    states: seen.size,
    statesWithChoice: [...seen.values()].filter(({ ledger }) => chosenValues(acceptors, ledger).length > 0).length,
    counterexample,
  });
  discover({ state: model.start, ledger: emptyLedger, path: [] });
  while (pending.size > 0) {
    const node = pending.takeLast() as Node;
    for (const event of model.events(node.state)) {
      if (event.n > scope.ballots) continue;
      const { state, happened } = model.step(node.state, event);
      const path = [...node.path, event];
      let { ledger } = node;
      for (const item of happened) {
        const violated = violatedRule(acceptors, ledger, item);
        if (violated) return result({ violated, events: path });
        ledger = withEvent(ledger, item);
      }
      discover({ state, ledger, path });
    }
  }
  return result(null);
};

export function explain({ events }: PaxosTrace): readonly Explanation[] {
  const reports = new Map<BallotNumber, { readonly highest: BallotNumber; readonly voters: readonly NodeId[] }>();
  const explanations: Explanation[] = [];
  for (const [step, event] of events.entries()) {
    if (event.type === 'promise' && event.acceptedN !== null) {
      const { highest, voters } = reports.get(event.n) ?? { highest: 0, voters: [] };
      if (event.acceptedN > highest) reports.set(event.n, { highest: event.acceptedN, voters: [event.from] });
      else if (event.acceptedN === highest) reports.set(event.n, { highest, voters: [...voters, event.from] });
    }
    if (event.type === 'accept' && !explanations.some(({ n }) => n === event.n)) {
      explanations.push({ step, n: event.n, v: event.v, forcedBy: reports.get(event.n)?.voters ?? [] });
    }
  }
  return explanations;
}
