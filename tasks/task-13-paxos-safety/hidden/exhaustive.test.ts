import {
  canonicalText,
  drawnProtocol,
  firstSeed,
  lookup,
  paxosRules,
  plainProblem,
  sample,
  searchRow,
  table,
  tagged,
  test,
  wrong,
  type Row,
  type Searched,
} from '#harness/suite';
import type {
  NodeId,
  PaxosEvent,
  PaxosRule,
  PromiseGiven,
  Scope,
  SearchResult,
  VoteCast,
} from '#tasks/task-13-paxos-safety';
import { exploreTarget } from './fuzz.ts';
import { flaws } from './histories.ts';

type ProtocolOptions = Parameters<typeof drawnProtocol>[0];

/** The step limits are several times what a straightforward search needs. */
const twoBallots: Scope = { ballots: 2, stepsMax: 5_000 };
const threeBallots: Scope = { ballots: 3, stepsMax: 20_000 };
/** A higher limit, because each additional acceptor multiplies the number of states. */
const twoBallotsManyAcceptors: Scope = { ballots: 2, stepsMax: 20_000 };

interface Example extends ProtocolOptions {
  /** Seeds the protocol's random choices, so it must not change. */
  readonly name: string;
  /** Shown instead of the name. */
  readonly title?: string;
  readonly tags?: readonly string[];
  readonly because: string;
}

/** Ballots 1 and 3 use the first two acceptors and ballot 2 the last two, so ballot 2 can miss a vote of ballot 1. */
const alternatingQuorums: ProtocolOptions['asks'] = [
  [1, 2],
  [2, 3],
];

/** Builds a row that calls `explore` on a generated Paxos variant, and expects the verdict `truth`. */
const protocolRow = (
  truth: Searched['truth'],
  scope: Scope,
  { name, title = name, tags = [], because, ...options }: Example,
): Row =>
  tagged(tags, searchRow({ name: title, because, truth, scope, protocol: drawnProtocol(options, firstSeed, name) }));
const runSearchRows = (rows: readonly Row[]): Promise<void> => table({ rule: paxosRules.search, rows });
/** Runs each row only once, because searching three ballots is slow. */
const runSearchRowsOnce = (rows: readonly Row[]): Promise<void> => table({ rule: paxosRules.search, rows, once: true });

test('finds protocol bugs that need at most two ballots', () =>
  runSearchRows([
    ...(
      [
        {
          name: "one acceptor doesn't tell what it has accepted",
          title: "one acceptor's promises omit the value that it has accepted",
          tags: ['unreported-vote'],
          habits: ['tells-nothing'],
          at: 2,
          asks: alternatingQuorums,
          because: 'The promises for ballot 2 omit a chosen value, so a different value is chosen under ballot 2.',
        },
        {
          name: 'one acceptor answers a lower prepare, and forgets what it had promised',
          title: 'one acceptor promises a lower ballot, and forgets its higher promise',
          habits: ['takes-back'],
          at: 2,
          asks: alternatingQuorums,
          because: 'An acceptor can promise ballot 2, then promise ballot 1 and accept it.',
        },
        {
          name: 'one acceptor accepts without looking at its promise',
          title: 'one acceptor accepts ballots below its promise',
          habits: ['accepts-below'],
          at: 2,
          asks: alternatingQuorums,
          because: 'An acceptor can promise ballot 2, report no accepted value, and then accept ballot 1.',
        },
        {
          name: 'one acceptor forgets its promise in a crash',
          habits: ['forgets-promise'],
          at: 2,
          asks: alternatingQuorums,
          because: 'An acceptor can promise ballot 2, crash, and then accept ballot 1.',
        },
        {
          name: 'one acceptor forgets its vote in a crash',
          tags: ['vote-lost'],
          habits: ['forgets-vote'],
          at: 2,
          asks: alternatingQuorums,
          because:
            'An acceptor can help choose a value, crash, and then report no accepted value in its promise for ballot 2.',
        },
        {
          name: 'one acceptor may crash right after a promise: its answer is lost, and the promise forgotten',
          title: 'one acceptor may crash right after a promise, losing both its reply and the promise',
          tags: ['converging-paths'],
          habits: ['loses-promise'],
          at: 3,
          asks: alternatingQuorums,
          because:
            'An acceptor can promise ballot 2, crash, and accept ballot 1. Only the history shows the promise; the state does not.',
        },
        {
          name: 'proposers propose their own value, whatever they are told',
          title: 'proposers ignore the reported values and propose their own',
          habits: ['own-value'],
          asks: alternatingQuorums,
          because:
            'A promise for ballot 2 reports a value that may be chosen, but the proposer proposes a different one.',
        },
        {
          name: 'one promise is enough for proposers',
          title: 'proposers propose after only one promise',
          habits: ['one-promise'],
          asks: alternatingQuorums,
          because:
            'A proposer starts phase 2 with only one promise, so the other acceptors may choose a different value.',
        },
        {
          name: "one of five acceptors doesn't tell what it has accepted",
          title: 'five acceptors; the promises of one omit the value that it has accepted',
          tags: ['unreported-vote'],
          acceptors: 5,
          habits: ['tells-nothing'],
          at: 3,
          asks: [
            [1, 2, 3],
            [3, 4, 5],
          ],
          because: 'Two majorities may overlap in only the faulty acceptor.',
        },
      ] satisfies readonly Example[]
    ).map((example) =>
      protocolRow('broken', example.acceptors === undefined ? twoBallots : twoBallotsManyAcceptors, example),
    ),
    // Limited to one ballot, because a search may continue after its first counterexample. With two ballots, such a
    // search would take 63,000 steps.
    protocolRow(
      'broken',
      { ...twoBallots, ballots: 1 },
      {
        name: 'a proposer may propose a second value under its ballot',
        habits: ['two-values'],
        asks: alternatingQuorums,
        because: 'A ballot may have only one proposed value.',
      },
    ),
    singleRunRow({
      name: 'a protocol with one possible run: S2 votes below its promise in the last of ten events',
      events: [
        ...ballot1Proposal,
        promise('S3', 1),
        vote('S1', 1),
        promise('S1', 2, 'a'),
        promise('S2', 2),
        { type: 'accept', n: 2, v: 'a' },
        vote('S1', 2),
        vote('S2', 1),
      ],
      breaks: 'PROMISE-MONO',
      because: 'S2 has promised ballot 2, and accepts ballot 1. Check every event, even in a long run.',
    }),
    singleRunRow({
      name: "a protocol with one possible run: three acceptors vote in one step, and S2's vote breaks its promise",
      events: [...ballot1Proposal, promise('S2', 2), [vote('S1', 1), vote('S2', 1), vote('S3', 1)]],
      breaks: 'PROMISE-MONO',
      because: 'One step may add several events to the history, and any of them may break a rule.',
    }),
    searchRow({
      name: 'S1 votes below its promise, in a step that does not change the state',
      protocol: {
        kind: 'listed',
        acceptors: ['S1', 'S2', 'S3'],
        steps: [
          { from: 'start', happened: [...ballot1Proposal, promise('S1', 2)], to: 'end' },
          { from: 'end', happened: [vote('S1', 1)], to: 'end' },
        ],
      },
      scope: twoBallots,
      truth: 'broken',
      because:
        'A step that leaves the state unchanged can still add to the history: an acceptor may reply and store nothing.',
    }),
    ...forks.flatMap(forkRows),
  ]));

test('finds protocol bugs that need three ballots', async () => {
  await runSearchRowsOnce(
    (
      [
        {
          name: 'of several values proposers take the first that they are told of',
          title: 'proposers pick the first reported value',
          tags: ['wrong-value-picked'],
          habits: ['first-told'],
          asks: alternatingQuorums,
          because: 'The promises for ballot 3 report two values, and the proposer picks the older one.',
        },
        {
          name: 'of several values proposers take the one that most tell of',
          title: 'proposers pick the value that is reported most often',
          tags: ['wrong-value-picked'],
          habits: ['most-told'],
          asks: alternatingQuorums,
          because:
            'Each of two values is reported by one promise for ballot 3, and the proposer picks the older value.',
        },
        {
          name: "what one acceptor accepts it doesn't count as promised",
          title: 'one acceptor does not raise its promise when it accepts a ballot',
          tags: ['vote-lost'],
          habits: ['no-raise'],
          at: 1,
          asks: alternatingQuorums,
          because:
            'An acceptor accepts ballot 2 without promising it, and then accepts ballot 1. Its promise for ballot 3 then reports the wrong value.',
        },
      ] satisfies readonly Example[]
    ).map((example) => protocolRow('broken', threeBallots, example)),
  );
  await sample(exploreTarget(...flaws), 16);
});

// Models with a single possible run. The expected result is the same however the search deduplicates states: both the
// violation and the number of states with a chosen value are fixed.

interface SingleRun {
  readonly name: string;
  /** Defaults to 3. */
  readonly acceptors?: number;
  /** The event or events of each step. */
  readonly events: readonly (PaxosEvent | readonly PaxosEvent[])[];
  /** The expected number of states with a chosen value, if no rule is broken. */
  readonly expectedChoiceStates?: number;
  /** The rule that the last event breaks. */
  readonly breaks?: PaxosRule;
  readonly because: string;
}

function singleRunRow({ name, acceptors = 3, events, expectedChoiceStates, breaks, because }: SingleRun): Row {
  const steps = events.map((step) => [step].flat());
  // The state is the step index in a one-element array, which `lookup` coerces to that number.
  const model = {
    acceptors: Array.from({ length: acceptors }, (_, i) => `S${i + 1}`),
    start: [0],
    events: lookup([...steps.map((happened) => happened.slice(0, 1)), []]),
    step: lookup(steps.map((happened, i) => ({ state: [i + 1], happened }))),
  };
  return {
    name,
    calls: [{ call: 'explore', args: [model, twoBallots] }],
    check: (outcomes) => {
      const { states = 0, statesWithChoice, counterexample } = (outcomes.at(-1)?.result ?? {}) as Partial<SearchResult>;
      if (breaks) {
        const isFound = counterexample?.violated === breaks && counterexample.events.length === events.length;
        return isFound
          ? undefined
          : {
              kind: 'missed-violation',
              message:
                `explore returned the counterexample ${canonicalText(counterexample)}; ` +
                `expected one that breaks ${breaks} and lists all ${events.length} steps`,
              wrong: wrong.result('counterexample'),
            };
      }
      if (counterexample)
        return {
          kind: 'accuses-correct-protocol',
          message: `explore reported a violation of ${counterexample.violated} in a correct protocol`,
          wrong: wrong.result('counterexample'),
        };
      if (statesWithChoice === expectedChoiceStates && states < steps.length)
        return plainProblem(
          `explore counted ${states} states; this run has at least ${steps.length}`,
          wrong.result('states'),
        );
      return statesWithChoice === expectedChoiceStates
        ? undefined
        : {
            kind: 'choice-count',
            message:
              `explore counted ${canonicalText(statesWithChoice)} states with a chosen value; expected ` +
              `${expectedChoiceStates}`,
            details: { actual: statesWithChoice },
            wrong: wrong.result('statesWithChoice'),
          };
    },
    because,
    shown: [
      'explore(a protocol with one possible run, shown as one step per line)',
      ...events.map((event) => canonicalText(event)),
    ],
  };
}

const promise = (from: NodeId, n: number, reported: 'a' | null = null): PromiseGiven => ({
  type: 'promise',
  from,
  n,
  acceptedN: reported && 1,
  acceptedV: reported,
});
const vote = (from: NodeId, n: number): VoteCast => ({ type: 'accepted', from, n, v: 'a' });
const ballot1Proposal: readonly PaxosEvent[] = [promise('S1', 1), promise('S2', 1), { type: 'accept', n: 1, v: 'a' }];

// Models with two paths to the same state, only one of which leads to a violation.

interface Fork {
  readonly name: string;
  readonly before: readonly PaxosEvent[];
  readonly harmless: readonly PaxosEvent[];
  readonly harmful: readonly PaxosEvent[];
  readonly after: readonly PaxosEvent[];
  readonly because: string;
}

const forks: readonly Fork[] = [
  {
    name: 'S1 votes for "a" on only one path; then S2 votes for "a", and "b" is chosen',
    before: ballot1Proposal,
    harmless: [],
    harmful: [vote('S1', 1)],
    after: [
      vote('S2', 1),
      ...['S1', 'S2', 'S3'].map((from) => promise(from, 2)),
      { type: 'accept', n: 2, v: 'b' },
      { ...vote('S2', 2), v: 'b' },
      { ...vote('S3', 2), v: 'b' },
    ],
    because: 'States that differ by a single vote are different states: one more vote could choose a value.',
  },
  {
    name: '"a" is proposed under ballot 1 on only one path; then "b" is proposed under ballot 1',
    before: ballot1Proposal.slice(0, 2),
    harmless: [],
    harmful: ballot1Proposal.slice(2),
    after: [{ type: 'accept', n: 1, v: 'b' }],
    because: 'States that differ in a proposal are different states, even if no acceptor has accepted it.',
  },
  {
    // Uses ballot 2, because a check based on votes alone finds any value safe in ballot 1.
    name: 'S2 promises ballot 2 on only one path; then "a" is proposed',
    before: [promise('S1', 2)],
    harmless: [promise('S2', 2)],
    harmful: [],
    after: [{ type: 'accept', n: 2, v: 'a' }],
    because: "States that differ in a promise are different states: without S2's promise, the proposal breaks P2C.",
  },
];

/** Builds one row for each order of the two paths, since a search may try either first. */
function forkRows({ name, before, harmless, harmful, after, because }: Fork): readonly Row[] {
  const pathSteps = (from: string, events: readonly PaxosEvent[], to: string, label: string) => {
    const steps = events.length === 0 ? [[]] : events.map((event) => [event]);
    const stateName = (i: number): string => (i === 0 ? from : i === steps.length ? to : `${label} ${i}`);
    return steps.map((happened, i) => ({ from: stateName(i), happened, to: stateName(i + 1) }));
  };
  return [[harmless, harmful] as const, [harmful, harmless] as const].map(([left, right], i) => {
    const steps = [
      ...pathSteps('start', before, 'fork', 'before'),
      ...pathSteps('fork', left, 'joint', 'left'),
      ...pathSteps('fork', right, 'joint', 'right'),
      ...pathSteps('joint', after, 'end', 'after'),
    ];
    const protocol = { kind: 'listed', acceptors: ['S1', 'S2', 'S3'], steps } as const;
    return tagged(
      'converging-paths',
      searchRow({
        name: `two paths lead to the same state${i === 0 ? '' : ' (listed in reverse order)'}: ${name}`,
        protocol,
        scope: twoBallots,
        truth: 'broken',
        because,
      }),
    );
  });
}

test('reports no counterexample for a correct protocol', async () => {
  await runSearchRows([
    tagged(
      'vote-overwritten',
      singleRunRow({
        name: 'a protocol with one possible run: S1 and S2 choose "a", and then S2 also votes under ballot 2',
        events: [
          ...ballot1Proposal,
          vote('S1', 1),
          vote('S2', 1),
          promise('S2', 2, 'a'),
          promise('S3', 2),
          { type: 'accept', n: 2, v: 'a' },
          vote('S2', 2),
        ],
        expectedChoiceStates: 5,
        because:
          'After the fifth event, "a" is chosen. The value stays chosen in all later states, even when S2 votes again.',
      }),
    ),
    tagged(
      'repeated-vote-in-search',
      singleRunRow({
        name: 'a protocol with one possible run: S1 votes twice, and then S2 votes',
        events: [...ballot1Proposal, vote('S1', 1), vote('S1', 1), vote('S2', 1)],
        expectedChoiceStates: 1,
        because: 'Repeated votes from S1 count once, so "a" is chosen only when S2 votes.',
      }),
    ),
    singleRunRow({
      name: 'a protocol with one possible run: S2 votes and promises ballot 2 in one step',
      events: [...ballot1Proposal, vote('S1', 1), [vote('S2', 1), promise('S2', 2, 'a')]],
      expectedChoiceStates: 1,
      because: 'One step may add several events to the history, and a value may be chosen at any of these events.',
    }),
    singleRunRow({
      name: 'a protocol with one possible run: S1 and S2 choose "a", and then ballot 10 starts',
      events: [...ballot1Proposal, vote('S1', 1), vote('S2', 1), promise('S2', 10, 'a')],
      expectedChoiceStates: 1,
      because: 'scope.ballots is 2, so the search must skip ballot 10.',
    }),
    ...[4, 5, 11].map((acceptors) => {
      const majority = Array.from({ length: Math.floor(acceptors / 2) + 1 }, (_, i) => `S${i + 1}`);
      return singleRunRow({
        name: `a protocol with one possible run and ${acceptors} acceptors: ${majority.length} of them vote in turn`,
        acceptors,
        events: [
          ...majority.map((from) => promise(from, 1)),
          { type: 'accept', n: 1, v: 'a' },
          ...majority.map((from) => vote(from, 1)),
        ],
        expectedChoiceStates: 1,
        because:
          `${majority.length - 1} out of ${acceptors} is not a majority, so "a" is chosen only when ` +
          `${majority.at(-1) ?? ''} votes.`,
      });
    }),
    protocolRow('safe', twoBallots, {
      name: 'Paxos, two ballots that ask the same acceptors',
      title: 'Paxos, two ballots that use the same acceptors',
      asks: [[1, 2]],
      because: 'This protocol is safe, and can choose values.',
    }),
    tagged(
      'one-ballot',
      protocolRow(
        'safe',
        { ...twoBallots, ballots: 1 },
        {
          name: 'Paxos, one ballot',
          asks: alternatingQuorums,
          because: 'This protocol is safe, and can choose a value.',
        },
      ),
    ),
    protocolRow('safe', twoBallotsManyAcceptors, {
      name: 'Paxos with four acceptors, two ballots',
      acceptors: 4,
      asks: [
        [1, 2, 3],
        [2, 3, 4],
      ],
      because: 'This protocol is safe: two out of four is not a majority.',
    }),
    protocolRow('safe', twoBallots, {
      name: 'one acceptor answers a prepare that it has promised already, once more',
      title: 'one acceptor repeats its promise for a duplicate prepare',
      habits: ['promises-again'],
      at: 2,
      asks: alternatingQuorums,
      because: 'This protocol is safe: no acceptor breaks a promise.',
    }),
    protocolRow('safe', twoBallots, {
      name: 'one acceptor answers lower prepares too, and takes nothing back',
      title: 'one acceptor also replies to lower prepares, but keeps its higher promise',
      habits: ['promises-below'],
      at: 2,
      asks: alternatingQuorums,
      because: 'This protocol is safe: an acceptor never accepts a ballot below its promise.',
    }),
    protocolRow('safe', twoBallots, {
      name: 'one acceptor may crash, and comes back with what it has written',
      title: 'one acceptor may crash, and restarts with its persisted state',
      habits: ['crashes'],
      at: 2,
      asks: alternatingQuorums,
      because: 'This protocol is safe: no acceptor loses its state.',
    }),
    protocolRow('safe', twoBallots, {
      name: "what one acceptor accepts it doesn't count as promised; two ballots",
      title: 'two ballots; one acceptor does not raise its promise when it accepts a ballot',
      habits: ['no-raise'],
      at: 2,
      asks: [[1, 2]],
      because: 'The acceptor can accept only after it has promised both ballots, so no run breaks a rule.',
    }),
    protocolRow('idle', twoBallots, {
      name: 'acceptors accept only what is above their promise',
      title: 'acceptors accept only ballots strictly above their promise',
      habits: ['accepts-above'],
      asks: alternatingQuorums,
      because:
        'In this protocol, acceptors never accept the ballot that they have promised, so no ballot gets a majority.',
    }),
  ]);
  await runSearchRowsOnce([
    protocolRow('safe', threeBallots, {
      name: 'Paxos, three ballots',
      asks: alternatingQuorums,
      because: 'This protocol is safe, and can choose values.',
    }),
  ]);
});

test('reports the Paxos nodes of tasks 11 and 12 as safe', async () => {
  await runSearchRows([
    searchRow({
      name: 'C1 has links to S1 and S2, C2 to S2 and S3',
      protocol: {
        kind: 'noded',
        acceptors: ['S1', 'S2', 'S3'],
        proposers: [
          { id: 'C1', asks: ['S1', 'S2'], value: 'a', times: 1 },
          { id: 'C2', asks: ['S2', 'S3'], value: 'b', times: 1 },
        ],
      },
      scope: twoBallots,
      truth: 'safe',
      because: 'These are the real nodes of tasks 11 and 12, and they are safe.',
    }),
  ]);
  await runSearchRows([
    singleRunRow({
      name: 'a protocol with one possible run: S2 promises ballot 2, and then votes under ballot 1',
      events: [...ballot1Proposal, promise('S2', 2), vote('S2', 1)],
      breaks: 'PROMISE-MONO',
      because: 'A report that the nodes are safe means nothing unless the search can find a violation.',
    }),
  ]);
});
