import {
  canonicalText,
  chosenValues,
  drawList,
  findHistoryViolations,
  paxosEventText,
  paxosRules,
  property,
  searchRow,
  shuffled,
  verdictRow,
  type FuzzTarget,
  type Random,
  type Searched,
} from '#harness/suite';
import type {
  BallotNumber,
  NodeId,
  PaxosEvent,
  PaxosRule,
  PaxosTrace,
  PromiseGiven,
} from '#tasks/task-13-paxos-safety';
import { drawHistory, flaws, highestReports, unambiguousPrefix, type Flaw } from './histories.ts';
import { accept, explainRow, ignoring, promise, type ExpectedExplanation } from './rows.ts';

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
      return ignoring(laterRules, { ...row, explains: ['missed-violation'] });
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
    return explainRow('a generated history', { acceptors, events }, expected, because);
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
