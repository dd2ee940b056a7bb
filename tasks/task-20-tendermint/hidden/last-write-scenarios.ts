// Scenarios in which each write of a validator is the last before a crash.
//
// The script leads the validator through two heights. After the restart, it sends all messages again from the
// beginning, as the node's gossip would. The validator must send each due message, before the crash or after it.

import { crash, crashesAfterWrites, restart, simulateAll, tendermintRules } from '#harness/suite';
import { timersOf, timeUp, traces, votesOn, wrong } from '#harness/suite';
import type { Scenario, ScriptStep, Simulated } from '#harness/suite';
import type { NodeId, TendermintMessage } from '#tasks/task-20-tendermint';
import { aInRound0, nil } from './calls.ts';
import { amongPuppets, deliver, settle } from './scenarios.ts';

type Reactions = NonNullable<Scenario['reactions']>;
type ObservedRun = Parameters<Reactions>[0];
type Attempt = Generator<ReturnType<Reactions> extends Iterable<infer Step> ? Step : never, boolean>;

/** A message that the validator must send, or its decision. Without a `value`, any vote will do. */
interface Due {
  readonly type: TendermintMessage['type'] | 'decision';
  readonly height: number;
  readonly round?: number;
  readonly value?: string;
  readonly otherValue?: string;
}

interface Stage {
  readonly steps: readonly ScriptStep[];
  readonly due: readonly Due[];
}

const DUE_WITHIN_MS = 5000;

const due = (type: Due['type'], height: number, round: number, value?: string): Due => ({
  type,
  height,
  round,
  ...(value !== undefined && { value }),
});
const decisionOfA: Due = { type: 'decision', height: 1, value: 'A' };

const messagesLockingA = [aInRound0.proposal('S1'), aInRound0.prevote('S1'), aInRound0.prevote('S3')];

/** The quorums for a value include the validator's own vote, so that vote must survive the crash. */
const lockA = (node: NodeId): readonly Stage[] => [
  { steps: deliver(node, ...messagesLockingA.slice(0, 1)), due: [due('prevote', 1, 0, 'A')] },
  { steps: deliver(node, ...messagesLockingA.slice(1)), due: [due('precommit', 1, 0, 'A')] },
];

const endRound0 = (node: NodeId): readonly ScriptStep[] => [
  ...deliver(node, aInRound0.precommit('S1'), nil(0).precommit('S3')),
  settle,
  ...timeUp([node], 'precommit', 0),
];

const voteAtHeight2 = (node: NodeId, value: string): Stage => ({
  steps: deliver(node, ...['S1', 'S3'].map(votesOn(value, 0, { height: 2 }).prevote)),
  due: [due('precommit', 2, 0, value)],
});

const voterStages: readonly Stage[] = [
  ...lockA('S4'),
  {
    steps: [...endRound0('S4'), settle, ...deliver('S4', votesOn('B', 1).proposal('S2'))],
    due: [due('prevote', 1, 1)],
  },
  {
    steps: [
      ...deliver('S4', ...['S1', 'S2', 'S3'].map(votesOn(null, 2).prevote)),
      settle,
      ...timeUp(['S4'], 'propose', 2),
    ],
    due: [due('prevote', 1, 2), due('precommit', 1, 2)],
  },
  { steps: deliver('S4', aInRound0.precommit('S2')), due: [decisionOfA] },
  { steps: deliver('S4', votesOn('C', 0, { height: 2 }).proposal('S2')), due: [due('prevote', 2, 0, 'C')] },
  voteAtHeight2('S4', 'C'),
];

const newValueOfS2 = 'block 2 of S2, round 0';

const proposerStages: readonly Stage[] = [
  ...lockA('S2'),
  // Any write of `onStart` can be the last one too.
  {
    steps: [crash('S2'), restart('S2'), settle, ...deliver('S2', ...messagesLockingA)],
    due: [],
  },
  {
    steps: endRound0('S2'),
    // The lesson allows a crash to lose a valid value that was set after the last write.
    due: [{ ...due('proposal', 1, 1, 'A'), otherValue: 'block 1 of S2, round 1' }, due('prevote', 1, 1, 'A')],
  },
  { steps: deliver('S2', ...['S1', 'S3'].map(votesOn('A', 1).prevote)), due: [due('precommit', 1, 1, 'A')] },
  {
    steps: deliver('S2', ...['S1', 'S3'].map(votesOn('A', 1).precommit)),
    due: [decisionOfA, due('proposal', 2, 0, newValueOfS2), due('prevote', 2, 0, newValueOfS2)],
  },
  voteAtHeight2('S2', newValueOfS2),
];

function hasHappened(run: ObservedRun, node: NodeId, { type, height, round, value }: Due): boolean {
  return run.events.some((event) => {
    if (event.kind !== 'leave' || event.node !== node) return false;
    const { departure } = event;
    if (type === 'decision') return departure.kind === 'decide';
    if (departure.kind !== 'send') return false;
    const sent = departure.message as TendermintMessage;
    if (sent.type !== type || sent.height !== height || sent.round !== round) return false;
    return value === undefined || (sent.type === 'proposal' ? sent.value === value : sent.id === votesOn(value, 0).id);
  });
}

/**
 * A crash may cost the validator one round, provided that a timeout makes it vote. The others need that vote to go on.
 */
function* votesAfterTimeout(run: ObservedRun, node: NodeId, { type, height, round = 0 }: Due): Attempt {
  const hasVoted = (): boolean => hasHappened(run, node, due(type === 'proposal' ? 'prevote' : type, height, round));
  if (type === 'decision' || hasVoted()) return false;
  yield { do: 'free-timers' };
  yield { do: 'await', isReached: hasVoted, withinMs: DUE_WITHIN_MS };
  return hasVoted();
}

/** Returns false if the validator has done something else that is correct too. The later stages then don't fit. */
function* requireDue(run: ObservedRun, node: NodeId, one: Due): Attempt {
  const { type, height, round, value, otherValue } = one;
  const hasOtherValue = (): boolean =>
    otherValue !== undefined && hasHappened(run, node, { ...one, value: otherValue });
  yield { do: 'await', isReached: () => hasHappened(run, node, one) || hasOtherValue(), withinMs: DUE_WITHIN_MS };
  if (hasHappened(run, node, one)) return true;
  const restartState = run.events.findLast((event) => event.kind === 'restart')?.state;
  if (hasOtherValue() || (restartState && (yield* votesAfterTimeout(run, node, one)))) return false;
  const verb = type === 'decision' ? 'decide' : type === 'proposal' ? 'propose' : type;
  const place = `${round === undefined ? 'at' : `in round ${round} of`} height ${height}`;
  const action = `${verb}${value === undefined ? '' : ` "${value}"`} ${place}`;
  yield {
    do: 'fail',
    rule: restartState ? tendermintRules.resuming : tendermintRules.everyOrder,
    summary: `${node} does not ${action}${restartState ? ' after its restart' : ''}`,
    ...(restartState && { got: `a restart from ${describePosition(restartState)}` }),
    expected: `${node} has everything that it needs to ${action}`,
    nodes: [node],
    wrong: round === undefined ? wrong.missing('decide', { height }) : wrong.missing('send', { type, height, round }),
  };
  return false;
}

function describePosition({ height, round, step, lockedRound, validRound }: Readonly<Record<string, unknown>>): string {
  return Object.entries({ height, round, step, lockedRound, validRound })
    .map(([field, value]) => `${field} ${String(value)}`)
    .join(', ');
}

/** Fires the timeout of each vote that has been sent. A validator that has forgotten the vote then votes nil. */
function* provokeSecondVotes(run: ObservedRun, node: NodeId, stage: Stage): ReturnType<Reactions> {
  for (const vote of stage.due) {
    const { type, height, round = 0 } = vote;
    if ((type === 'prevote' || type === 'precommit') && hasHappened(run, node, vote))
      yield* timeUp([node], type === 'prevote' ? 'propose' : 'prevote', round, height);
  }
}

const follow = (node: NodeId, stages: readonly Stage[]): Reactions =>
  function* (run) {
    yield settle;
    for (const stage of stages) {
      yield* provokeSecondVotes(run, node, stage);
      yield* stage.steps;
      for (const one of stage.due) if (!(yield* requireDue(run, node, one))) return;
      yield settle;
    }
  };

export async function crashAfterEachWrite(checkers: Simulated['checkers']): Promise<void> {
  for (const [node, name, stages] of [
    ['S4', 'S4 votes in three rounds, decides, and votes at height 2', voterStages],
    ['S2', 'S2 restarts, proposes in round 1, decides, and proposes at height 2', proposerStages],
  ] as const) {
    const manualTimers = [...timersOf(6), ...timersOf(6, 2)];
    const reactions = follow(node, stages);
    const scenario = { ...amongPuppets(node, { name, lastHeight: 2, manualTimers, script: [] }), reactions };
    const runs = await traces({ scenario, checkers, seeds: 1 });
    const scenarios = crashesAfterWrites(scenario, runs, { node, recovery: reactions });
    await simulateAll({ scenarios, checkers, seeds: 1 });
  }
}
