// Random histories and models. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { canonicalText, chosenValues, drawCluster, drawList, drawPromisers } from '#harness/suite';
import { drawSubset, findHistoryViolations, paxosEventText, paxosRules } from '#harness/suite';
import { property, searchRow, shuffled, verdictRow } from '#harness/suite';
import type { FuzzTarget, Random, Searched } from '#harness/suite';
import type { BallotNumber, NodeId, PaxosEvent, PaxosRule, PaxosTrace } from '#tasks/task-13-paxos-safety';
import type { PromiseGiven, Value, ValueProposed, VoteCast } from '#tasks/task-13-paxos-safety';
import { accept, promise, vote } from './calls.ts';
import type { ExpectedExplanation } from './checks.ts';
import { explainRow, ignoringRules } from './rows.ts';

/** Groups of values that code may confuse if it coerces them, joins them into strings or uses them as object keys. */
const valueGroups: readonly (readonly Value[])[] = [
  ['a', 'b', 'c'],
  [1, '1'],
  [null, 'null'],
  [1, 11, true],
  [0, false, '', null],
  ['a:1', 'a:2', 'a,b', 'a b', 'a|b', 'a'],
  // Repeated, because the number of groups decides which one a seed draws.
  ['a', 'b', 'c'],
];

/** The protocol bugs that the generator can inject into a history. */
export const flaws = ['broken promise', 'second value', 'own value', 'too few promises', 'unreported vote'] as const;
export type Flaw = (typeof flaws)[number];

/** Generates a history of overlapping ballots, with late and repeated messages. */
class HistoryGenerator {
  readonly events: PaxosEvent[] = [];
  readonly #random: Random;
  readonly #acceptors: readonly NodeId[];
  readonly #flaw: Flaw | undefined;
  /** The flaw is injected only after this many events. */
  readonly #flawlessLength: number;
  readonly #values: readonly Value[];

  constructor(random: Random, acceptors: readonly NodeId[], flaw: Flaw | undefined) {
    this.#random = random;
    this.#acceptors = acceptors;
    this.#flaw = flaw;
    this.#flawlessLength = random.pick([0, 0, 25]);
    this.#values = random.pick(valueGroups);
  }

  /** Delivers some of the messages of ballot `n`, which may have begun earlier. */
  advance(n: BallotNumber): void {
    const random = this.#random;
    const promisers = drawPromisers(random, this.#acceptors).slice(Number(this.#shouldInject('too few promises')));
    const extraPromisers = random.chance(0.3) ? drawSubset(random, this.#acceptors) : [];
    for (const from of shuffled([...promisers, ...extraPromisers], random)) this.#promise(from, n);
    if (random.chance(0.15)) return;
    const proposal = this.#propose(n, promisers);
    if (!proposal) return;
    const voters = random.chance(0.4)
      ? shuffled(this.#acceptors, random)
      : drawList(random, promisers.length, () => random.pick(this.#acceptors));
    for (const from of voters) this.#vote(from, proposal);
  }

  /** Decides at random whether to inject `flaw` now. Returns false for any flaw other than this generator's. */
  #shouldInject(flaw: Flaw): boolean {
    if (flaw !== this.#flaw || this.events.length < this.#flawlessLength) return false;
    return this.#random.chance(flaw === 'too few promises' ? 0.35 : 0.85);
  }

  #findPromise(from: NodeId, n: BallotNumber): PromiseGiven | undefined {
    return this.events.find(
      (event): event is PromiseGiven => event.type === 'promise' && event.from === from && event.n === n,
    );
  }

  #promise(from: NodeId, n: BallotNumber): void {
    const lastVote = this.events.findLast(
      (event): event is VoteCast => event.type === 'accepted' && event.from === from,
    );
    if (lastVote && lastVote.n >= n) return;
    const reported =
      lastVote && !this.#shouldInject('unreported vote') ? ([lastVote.n, lastVote.v] as const) : undefined;
    this.events.push(this.#findPromise(from, n) ?? promise(from, n, reported));
  }

  #propose(n: BallotNumber, promisers: readonly NodeId[]): ValueProposed | undefined {
    const earlier = this.events.find((event): event is ValueProposed => event.type === 'accept' && event.n === n);
    const ownProposal = accept(n, this.#random.pick(this.#values));
    if (earlier) {
      if (this.#shouldInject('second value')) this.events.push(ownProposal);
      else if (this.#random.chance(0.5)) this.events.push(earlier);
      return earlier;
    }
    const promises = promisers.flatMap((from) => this.#findPromise(from, n) ?? []);
    if (promises.length < promisers.length) return undefined;
    const [highest] = highestReports(promises);
    const proposal = highest && !this.#shouldInject('own value') ? accept(n, highest.acceptedV) : ownProposal;
    this.events.push(proposal);
    return proposal;
  }

  #vote(from: NodeId, { n, v }: ValueProposed): void {
    const higherBallotEvents = this.events.filter(
      (event) => event.type !== 'accept' && event.from === from && event.n > n,
    );
    if (
      higherBallotEvents.length === 0 ||
      (higherBallotEvents.some(({ type }) => type === 'promise') && this.#shouldInject('broken promise'))
    )
      this.events.push(vote(from, n, v));
  }
}

/** Returns the promises that report the highest accepted ballot. */
export function highestReports(promises: readonly PromiseGiven[]): readonly PromiseGiven[] {
  const highest = Math.max(0, ...promises.map(({ acceptedN }) => acceptedN ?? 0));
  return promises.filter(({ acceptedN }) => acceptedN === highest);
}

const EVENTS_MAX = 100;

/** Draws a history. Ballot numbers stay below about 200, because a solution may loop over all lower ballots. */
export function drawHistory(random: Random, flaw?: Flaw): PaxosTrace {
  const acceptors = drawCluster(random, 1, 11).servers;
  const generator = new HistoryGenerator(random, acceptors, flaw);
  let newest = random.pick([1, 1, 1, 8, 8, 30, 98]);
  const ballots = [newest];
  generator.advance(newest);
  drawList(random, 10, () => {
    if (random.chance(0.35)) return generator.advance(random.pick(ballots));
    newest += random.pick([1, 1, 2, 10]);
    ballots.push(newest - 1, newest);
    return generator.advance(newest);
  });
  return { acceptors, events: generator.events.slice(0, EVENTS_MAX) };
}

/**
 * Shortens a history until all correct solutions agree on whether it is safe. The result ends with the first
 * definite violation. If there is none, it ends before the first violation that depends on how the rules are read.
 */
export function unambiguousPrefix(trace: PaxosTrace): {
  readonly trace: PaxosTrace;
  readonly breaks: PaxosRule | null;
} {
  const violations = findHistoryViolations(trace);
  const definite = violations.find(({ isDefinite }) => isDefinite);
  const events = trace.events.slice(0, definite ? definite.step + 1 : violations[0]?.step);
  return { trace: { ...trace, events }, breaks: definite?.rule ?? null };
}

const reasons: Readonly<Record<PaxosRule, string>> = {
  'PROMISE-MONO': 'An acceptor must not accept a ballot below any that it has promised.',
  'ONE-VALUE': 'A ballot may have only one proposed value. Values are compared with ===.',
  P2C:
    'A proposal needs earlier promises from some majority. They must either report no value, or report the ' +
    'proposed value under their highest ballot.',
  AGREE: 'A value stays chosen once a majority has accepted it under one ballot. Values are compared with ===.',
};

/** Tests `checkTrace` on random histories. Each is generated with one of the given flaws; undefined means no flaw. */
export const checkTraceTarget = (
  allowedFlaws: readonly (Flaw | undefined)[],
  laterRules: readonly PaxosRule[] = [],
): FuzzTarget =>
  property({
    rule: paxosRules.proof,
    row: (random) => {
      const { trace, breaks } = unambiguousPrefix(drawHistory(random, random.pick(allowedFlaws)));
      // Sometimes adds promises after the violation. They break no rule, and must not change the verdict.
      const laterPromises =
        random.chance(0.3) && breaks ? trace.acceptors.map((from) => promise(from, lastBallot(trace) + 1)) : [];
      const row = verdictRow({
        name: 'a generated history',
        trace: { ...trace, events: [...trace.events, ...laterPromises] },
        breaks,
        because: breaks ? reasons[breaks] : 'This history breaks none of the four rules.',
      });
      return ignoringRules(laterRules, { ...row, explains: ['missed-violation'] });
    },
  });

const lastBallot = ({ events }: PaxosTrace): BallotNumber => Math.max(1, ...events.map(({ n }) => n));

/** Tests `explain` on random histories that follow the protocol. */
export const explainTarget: FuzzTarget = property({
  rule: paxosRules.overlap,
  weight: 4,
  row: (random) => {
    const { acceptors, events: allEvents } = drawHistory(random);
    const events: PaxosEvent[] = [];
    const expected: ExpectedExplanation[] = [];
    for (const event of allEvents) {
      if (event.type === 'accept' && !expected.some(({ n }) => n === event.n)) {
        const reports = highestReports(
          events.filter((other): other is PromiseGiven => other.type === 'promise' && other.n === event.n),
        );
        // Stop if the proposer's majority omitted the highest report, because `forcedBy` is then ambiguous.
        if (reports.some(({ acceptedV }) => acceptedV !== event.v)) break;
        expected.push({ n: event.n, by: reports.map(({ from }) => from) });
      }
      events.push(event);
    }
    const because =
      'forcedBy lists the acceptors whose promises report the highest accepted ballot. Only promises made ' +
      "before the ballot's first proposal count.";
    return explainRow({ name: 'a generated history', acceptors, events, forced: expected, because });
  },
});

type Step = readonly PaxosEvent[];
type Transition = Extract<Searched['protocol'], { kind: 'listed' }>['steps'][number];

/** Groups the events into steps. The events of a step have one ballot, so the scope includes all of them or none. */
function drawSteps(random: Random, events: readonly PaxosEvent[]): readonly Step[] {
  const steps: PaxosEvent[][] = [];
  for (const event of events) {
    const last = steps.at(-1);
    if (last?.[0]?.n === event.n && random.chance(0.2)) last.push(event);
    else steps.push([event]);
  }
  return steps;
}

/**
 * Returns the verdict for a model in which each optional step may be taken or skipped. Returns undefined if correct
 * solutions may disagree.
 */
function expectedVerdict(
  acceptors: readonly NodeId[],
  steps: readonly Step[],
  optional: readonly Step[],
): Searched['truth'] | undefined {
  const runs = optional
    .reduce(
      (runsSoFar, skipped) => [...runsSoFar, ...runsSoFar.map((run) => run.filter((step) => step !== skipped))],
      [steps],
    )
    .map((run) => ({ acceptors, events: run.flat() }));
  const violations = runs.flatMap(findHistoryViolations);
  if (violations.length > 0) return violations.some(({ isDefinite }) => isDefinite) ? 'broken' : undefined;
  return runs.some((run) => chosenValues(run).length > 0) ? 'safe' : 'idle';
}

/** Draws transitions that don't change a search's verdict: a dead end, a loop, a cycle, or a violation out of scope. */
function drawDetour(random: Random, from: string, ballots: number): readonly Transition[] {
  const branch = { from, happened: [], to: `${from}'` };
  return random.pick([
    [branch],
    [{ ...branch, to: from }],
    [branch, { from: branch.to, happened: [], to: from }],
    [{ ...branch, happened: [accept(ballots + 1, 'a'), accept(ballots + 1, 'b')] }],
  ]);
}

/** Tests `explore` on a model that is built from one random history, with optional steps and detours. */
export const exploreTarget = (...allowedFlaws: readonly (Flaw | undefined)[]): FuzzTarget =>
  property({
    rule: paxosRules.search,
    weight: 3,
    row: (random) => {
      const flaw = random.pick(allowedFlaws);
      const { acceptors, events } = drawHistory(random, flaw);
      // A search may treat a history as a set, so no event occurs twice.
      const distinct = [...new Map(events.map((event) => [canonicalText(event), event])).values()];
      const { trace } = unambiguousPrefix({ acceptors, events: distinct.slice(0, 60) });
      const steps = [[], ...drawSteps(random, trace.events)];
      const skippable = steps.filter((step) => step.every(({ type }) => type !== 'accept'));
      const optionalSteps = drawList(random, flaw ? 2 : 0, () => random.pick(skippable));
      const verdictWithSkips = expectedVerdict(acceptors, steps, optionalSteps);
      const truth = verdictWithSkips ?? expectedVerdict(acceptors, steps, []) ?? 'idle';
      const ballots = lastBallot(trace);
      const transitions = steps.flatMap((happened, i) => {
        const main = { from: `${i}`, happened, to: `${i + 1}` };
        const skips = verdictWithSkips && optionalSteps.includes(happened) ? [{ ...main, happened: [] }] : [];
        const detour = i > 0 && random.chance(0.1) ? drawDetour(random, main.from, ballots) : [];
        return shuffled([main, ...skips, ...detour], random);
      });
      return {
        ...searchRow({
          name: 'a generated protocol',
          protocol: { kind: 'listed', acceptors, steps: transitions },
          scope: { ballots, stepsMax: 5_000 },
          truth,
          because:
            'The search must check every event of every run within the scope, and ignore events outside the scope.',
        }),
        shown: [
          `explore, up to ballot ${ballots}, with acceptors ${acceptors.join(', ')} and these steps from state 0:`,
          ...transitions.map(
            ({ from, happened, to }) =>
              `  ${from} → ${to}: ${happened.map(paxosEventText).join('; ') || 'nothing happens'}`,
          ),
        ],
      };
    },
  });

export const targets: readonly FuzzTarget[] = [
  checkTraceTarget([undefined, ...flaws]),
  explainTarget,
  exploreTarget(undefined, ...flaws),
];
