// Scenarios and steps in which the timeouts must expire by themselves, and must grow with the round.

import { expect, say, tendermintRules, timeUp, votesOn, wait, wrong } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-20-tendermint';
import { amongPuppets, deliver, twoHeightCluster, untilTimeout } from './scenarios.ts';

const fivePuppets: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Delivers prevotes from more than two thirds of the validators, without a quorum for any one value. */
const splitPrevotes = (node: NodeId, round: number): readonly ScriptStep[] =>
  fivePuppets.flatMap((id, i) => say(id, [node], votesOn(i < 3 ? 'A' : null, round).prevote(id)));

/**
 * Checks that timeouts grow with the round. Five scripted validators make S6 (round 0) and S7 (round 21) start waiting
 * together in `waitingStep`. S7 must still be waiting when S6 reaches `nextStep`.
 */
const timeoutGrows = (
  name: string,
  {
    setup = [],
    waitingStep,
    nextStep,
  }: { readonly setup?: readonly ScriptStep[]; readonly waitingStep: string; readonly nextStep: string },
): Scenario => ({
  name,
  servers: 7,
  f: 5,
  adversaries: Object.fromEntries(fivePuppets.map((id) => [id, { do: 'puppet' }])),
  manualTimers: setup.flatMap((step) => (step.do === 'timeout' ? [step.timer] : [])),
  script: [
    ...splitPrevotes('S7', 21),
    ...setup,
    untilTimeout(
      [{ node: 'S6', field: 'step', is: nextStep }],
      `S6 must move from step ${waitingStep} to step ${nextStep} when its timeout for round 0 expires`,
      tendermintRules.waiting,
    ),
    wait(20),
    expect(
      [{ node: 'S7', field: 'step', is: waitingStep }],
      `S7 must still be in step ${waitingStep} of round 21 when S6's timeout for round 0 has expired. Timeouts must grow, or a slow network prevents every decision`,
      tendermintRules.patience,
    ),
  ],
});

export const proposeAndPrevoteTimeoutsGrow: readonly Scenario[] = [
  timeoutGrows('S6 waits for a proposal in round 0, and S7 in round 21', {
    waitingStep: 'propose',
    nextStep: 'prevote',
  }),
  timeoutGrows('S6 waits for more prevotes in round 0, and S7 in round 21', {
    waitingStep: 'prevote',
    nextStep: 'precommit',
    setup: [...splitPrevotes('S6', 0), ...timeUp(['S6'], 'propose', 0), ...timeUp(['S7'], 'propose', 21)],
  }),
];

/** Like `timeoutGrows`, for the precommit timeout, which ends the round instead of a step. */
export const precommitTimeoutGrows: Scenario = {
  name: 'S6 waits for more precommits in round 0, and S7 in round 21',
  servers: 7,
  f: 5,
  adversaries: Object.fromEntries(fivePuppets.map((id) => [id, { do: 'puppet' }])),
  script: [
    ...splitPrevotes('S7', 21),
    ...fivePuppets.flatMap((id) => [
      ...say(id, ['S6'], votesOn(null, 0).precommit(id)),
      ...say(id, ['S7'], votesOn(null, 21).precommit(id)),
    ]),
    untilTimeout(
      [{ node: 'S6', field: 'round', is: 1 }],
      'S6 has precommits for round 0 from more than two thirds, so it must start its precommit timeout, whatever its step, and begin round 1 when that expires',
      tendermintRules.waiting,
    ),
    wait(20),
    expect(
      [{ node: 'S7', field: 'round', is: 21 }],
      "S7 must skip to round 21, and must still be there when S6's precommit timeout for round 0 has expired",
      tendermintRules.patience,
    ),
  ],
};

/** S2 is their proposer. */
const lateRounds = [21, 101, 201, 301, 401];
/** A longer timeout ends the run, so that one that grows exponentially can't overflow. */
const MEASURED_MS_MAX = 60_000;

/** Only three equal durations fail, so a solution may choose any rate of growth, and add a random part. */
export const timeoutKeepsGrowing: Scenario = {
  ...amongPuppets('S4', { name: 'S4 skips to ever later rounds, and waits for a proposal in each', script: [] }),
  disk: { writeMsMin: 0, writeMsMax: 0 },
  *reactions(run) {
    const roundsByDuration = new Map<number, readonly number[]>();
    for (const round of lateRounds) {
      const isWaiting = (): boolean => run.state('S4')?.['round'] === round && run.state('S4')?.['step'] === 'propose';
      yield* deliver('S4', ...['S1', 'S2', 'S3'].map((id) => votesOn(id === 'S3' ? null : 'A', round).prevote(id)));
      yield { do: 'await', isReached: isWaiting, withinMs: MEASURED_MS_MAX };
      if (!isWaiting()) return;
      const startMs = run.now();
      yield { do: 'await', isReached: () => !isWaiting(), withinMs: MEASURED_MS_MAX };
      if (isWaiting()) return;
      const waitedMs = run.now() - startMs;
      const rounds = [...(roundsByDuration.get(waitedMs) ?? []), round];
      if (rounds.length === 3)
        yield {
          do: 'fail',
          rule: tendermintRules.patience,
          summary: `S4 waits ${waitedMs} ms for a proposal in each of the rounds ${rounds.join(', ')}, but timeouts must grow without a limit`,
          expected: 'a longer timeout in each round, so that some round is long enough for any network',
          nodes: ['S4'],
          wrong: wrong.action('timer', { name: `propose 1/${round}` }, 'duration'),
        };
      roundsByDuration.set(waitedMs, rounds);
    }
  },
};

/** Decides only once the timeouts have grown enough for the delays. */
export const slowNetwork: Scenario = {
  ...twoHeightCluster(),
  name: 'message delays are likely to exceed the timeouts of the first rounds',
  network: { delayMsMin: 150, delayMsMax: 300 },
  settleWithinMs: 200_000,
};

const untilS4Votes = (step: 'prevote' | 'precommit', round: number, requirement: string): ScriptStep =>
  untilTimeout(
    [
      { node: 'S4', field: 'round', is: round },
      { node: 'S4', field: 'step', is: step },
    ],
    requirement,
    tendermintRules.waiting,
  );

const untilProposeTimeout = (round: number): ScriptStep =>
  untilS4Votes('prevote', round, `S4 must start round ${round} with a propose timeout, and prevote when that expires`);

const untilPrevoteTimeout = (round: number): ScriptStep =>
  untilS4Votes(
    'precommit',
    round,
    `With its own prevote, S4 has a quorum of any prevotes in round ${round}. It must start its prevote timeout, and precommit when that expires`,
  );

/** S4 gets no proposal, and only split votes, so it needs all three timeouts to finish the round. */
export function roundOfTimeouts(height: number, round: number): readonly ScriptStep[] {
  const { prevote, precommit } = votesOn('A', round, { height });
  return [
    untilProposeTimeout(round),
    ...deliver('S4', prevote('S1'), prevote('S2')),
    untilPrevoteTimeout(round),
    ...deliver('S4', precommit('S1'), precommit('S2')),
    untilTimeout(
      [{ node: 'S4', field: 'round', atLeast: round + 1 }],
      `With its own precommit, S4 has a quorum of any precommits in round ${round}. It must start its precommit timeout, and begin the next round when that expires`,
      tendermintRules.waiting,
    ),
  ];
}
