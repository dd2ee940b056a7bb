// Scenarios for the rule that every due timeout is started (Algorithm 1, lines 21, 34 and 47).
//
// In each scenario, only the timeout under test can expire by itself. So no other timeout can hide that it is missing,
// and a solution may choose any durations, or start its timeouts early.

import { crash, restart, tendermintRules, timersOf, timeUp, votesOn, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId, Plain, Step } from '#tasks/task-20-tendermint';
import { amongPuppets, deliver, until, untilTimeout } from './scenarios.ts';

type Script = readonly ScriptStep[];

/** A script that brings S4 into a round. The default is round 0 of height 1, with equal voting power. */
interface Prelude {
  readonly name: string;
  readonly script: Script;
  readonly height?: number;
  readonly round?: number;
  readonly powers?: readonly number[];
}

/** Leaves time for deferred work, but less than the suggested duration of a timeout. */
const settleBriefly = wait(60);

const voteSteps =
  (type: 'prevote' | 'precommit') =>
  (values: Readonly<Record<NodeId, Plain>>, round = 0, height = 1): Script => [
    ...deliver('S4', ...Object.entries(values).map(([id, value]) => votesOn(value, round, { height })[type](id))),
    settleBriefly,
  ];
const deliverPrevotes = voteSteps('prevote');
const deliverPrecommits = voteSteps('precommit');

const proposerAmongFour = (round: number, height: number): NodeId => `S${((height - 1 + round) % 4) + 1}`;
const deliverProposal = (value: Plain, round = 0, { height = 1, validRound = -1 } = {}): Script => [
  ...deliver('S4', votesOn(value, round, { height, validRound }).proposal(proposerAmongFour(round, height))),
  settleBriefly,
];
const expire = (step: Step, round = 0, height = 1): Script => [...timeUp(['S4'], step, round, height), settleBriefly];

const twoForA = { S1: 'A', S2: 'A' };
const split = { ...twoForA, S3: null };
const allFor = (value: Plain) => ({ S1: value, S2: value, S3: value });

const requirements: Readonly<Record<Step, { readonly reason: string; readonly action: string }>> = {
  propose: { reason: 'it has no proposal to vote on', action: 'prevote' },
  prevote: { reason: 'it has a quorum of any prevotes, including its own', action: 'precommit' },
  precommit: { reason: 'it has a quorum of any precommits', action: 'begin the next round' },
};

/** Requires the timeout of `step` to expire after the script, without any further message. */
function timesOut(step: Step, { name, script, height = 1, round = 0, powers }: Prelude): Scenario {
  const { reason, action } = requirements[step];
  const timers = Array.from({ length: height }, (_, i) => timersOf(6, i + 1)).flat();
  return amongPuppets('S4', {
    name: `${name}; then it needs its ${step} timeout`,
    lastHeight: height,
    ...(powers && { powers }),
    manualTimers: timers.filter((timer) => timer !== `${step} ${height}/${round}`),
    script: [
      ...script,
      until(
        [
          { node: 'S4', field: 'height', is: height },
          { node: 'S4', field: 'round', atLeast: round },
        ],
        `S4 must reach round ${round} of height ${height}`,
        tendermintRules.rounds,
      ),
      untilTimeout(
        [
          step === 'precommit'
            ? { node: 'S4', field: 'round', atLeast: round + 1 }
            : { node: 'S4', field: 'step', is: action },
        ],
        `S4 must start its ${step} timeout for round ${round} of height ${height}, because ${reason}. It must ${action} when that timeout expires`,
        tendermintRules.waiting,
      ),
    ],
  });
}

/** Tests each timeout of the round that the script enters. */
function eachTimeout(entry: Prelude): readonly Scenario[] {
  const { script, height = 1, round = 0 } = entry;
  const isProposer = proposerAmongFour(round, height) === 'S4';
  const prevoted = isProposer ? script : [...script, ...expire('propose', round, height)];
  return [
    ...(isProposer ? [] : [timesOut('propose', entry)]),
    timesOut('prevote', { ...entry, script: [...prevoted, ...deliverPrevotes(twoForA, round, height)] }),
    timesOut('precommit', { ...entry, script: [...script, ...deliverPrecommits(split, round, height)] }),
  ];
}

/** Makes all three timeouts of a round due, so that a solution's record of them is stale in the next round. */
const startAllTimeouts = (round = 0, height = 1): Script => [
  ...deliverPrevotes(split, round, height),
  ...expire('propose', round, height),
  ...deliverPrecommits(split, round, height),
];
/** Completes a quorum of precommits after `startAllTimeouts`. */
const decide = (round = 0, height = 1): Script => [
  ...deliverProposal('A', round, { height }),
  ...deliverPrecommits({ S3: 'A' }, round, height),
];

/**
 * The calls of StartRound in lines 54, 56 and 67. Each skip ends with a quorum, because a solution may wait for one.
 */
const roundEntries: readonly Prelude[] = [
  { name: 'S4 skips from round 0 to round 2', round: 2, script: [...startAllTimeouts(), ...deliverPrevotes(split, 2)] },
  {
    name: 'S4 skips to round 3, where it is the proposer',
    round: 3,
    script: [...startAllTimeouts(), ...deliverPrevotes(split, 3)],
  },
  {
    name: 'round 0 times out before S4 has precommitted',
    round: 1,
    script: [...startAllTimeouts(), ...expire('precommit')],
  },
  { name: 'S4 decides in round 0, and begins height 2', height: 2, script: [...startAllTimeouts(), ...decide()] },
];

/** Other ways in which the condition of line 34 becomes true. */
const prevoteQuorums: readonly Prelude[] = [
  {
    name: 'S4 gets three prevotes for a value, but no proposal',
    script: [...deliverPrevotes(allFor('A')), ...expire('propose')],
  },
  {
    name: 'S4 skips to round 2 on a prevote from S1, which has 7 of 10 units of power',
    round: 2,
    powers: [7, 1, 1, 1],
    script: [...deliverProposal('B', 2), ...deliverPrevotes({ S1: 'A' }, 2)],
  },
];

/** Other ways in which the condition of line 47 becomes true. */
const precommitQuorums: readonly Prelude[] = [
  { name: 'S4 gets three precommits for a value, but no proposal', script: deliverPrecommits(allFor('A')) },
  { name: 'S4 gets split precommits while it waits for more prevotes', script: startAllTimeouts() },
  {
    name: 'S4 gets two precommits, and its prevote timeout expires',
    script: [...expire('propose'), ...deliverPrevotes(twoForA), ...deliverPrecommits(twoForA), ...expire('prevote')],
  },
  {
    name: 'S4 gets two precommits, and a quorum of prevotes for nil',
    script: [...deliverProposal('A'), ...deliverPrecommits({ S1: null, S2: null }), ...deliverPrevotes(allFor(null))],
  },
  {
    name: 'S4 skips to round 2 on a precommit from S1, which has 7 of 10 units of power',
    round: 2,
    powers: [7, 1, 1, 1],
    script: deliverPrecommits({ S1: null }, 2),
  },
];

export const timeoutsInEveryRound: readonly Scenario[] = [
  ...roundEntries.flatMap(eachTimeout),
  ...prevoteQuorums.map((prelude) => timesOut('prevote', prelude)),
  ...precommitQuorums.map((prelude) => timesOut('precommit', prelude)),
];

const skipWithoutProof: Script = [
  ...deliverPrevotes({ S1: 'A' }, 2),
  ...deliverProposal('B', 2, { validRound: 1 }),
  ...deliverPrevotes({ S2: 'A', S3: null }, 2),
];

export const timeoutsWithValidRound: readonly Scenario[] = [
  timesOut('propose', {
    name: 'S4 skips to round 2, whose proposal has an unproven validRound',
    round: 2,
    script: skipWithoutProof,
  }),
  timesOut('prevote', {
    name: "S4 gets split prevotes in round 2, and the proof for the proposal's validRound arrives last",
    round: 2,
    script: [...skipWithoutProof, ...deliverPrevotes(allFor('B'), 1)],
  }),
];

const reboot: Script = [crash('S4'), restart('S4'), settleBriefly];
const prevotedInRound2: Script = [...deliverPrevotes(split, 2), ...expire('propose', 2)];

export const timeoutsAfterRestart: readonly Scenario[] = [
  timesOut('propose', {
    name: "S4 votes in round 0, skips to round 2, restarts, and gets that round's prevotes again",
    round: 2,
    script: [...expire('propose'), ...deliverPrevotes(split, 2), ...reboot, ...deliverPrevotes(split, 2)],
  }),
  timesOut('prevote', {
    name: 'S4 prevotes in round 2, restarts, and gets two prevotes again',
    round: 2,
    script: [...prevotedInRound2, ...reboot, ...deliverPrevotes(twoForA, 2)],
  }),
  timesOut('precommit', {
    name: 'S4 precommits in round 2, restarts, and gets two precommits again',
    round: 2,
    script: [
      ...prevotedInRound2,
      ...deliverPrecommits(twoForA, 2),
      ...expire('prevote', 2),
      ...reboot,
      ...deliverPrecommits(twoForA, 2),
    ],
  }),
];

/** S4 is a quorum by itself, so no further message need arrive to make it try its rules. */
export const timeoutOnOwnVotesAfterRestart = timesOut('precommit', {
  name: 'S4 has 7 of 10 units of power, precommits nil, and restarts',
  powers: [1, 1, 1, 7],
  script: [...expire('propose'), ...reboot],
});
