// Scenarios in which events of height 1 reach a validator at the moment when it decides. A solution may wait before it
// begins height 2, and still gets those events while it waits. They must leave no trace at height 2.

import { tendermintRules, timersOf, timeUp, votesOn, type Scenario, type ScriptStep } from '#harness/suite';
import { aInRound0 } from './calls.ts';
import { amongPuppets, deliver, settle, until } from './scenarios.ts';

const others = ['S1', 'S2', 'S3'];
const startOfHeight2 = { height: 2, lockedRound: -1, lockedValue: null, validRound: -1, validValue: null, round: 0 };

const afterDecision = (lateEvents: string, steps: readonly ScriptStep[]): Scenario =>
  amongPuppets('S4', {
    name: `S4 decides before it has precommitted; at that moment, ${lateEvents}`,
    lastHeight: 2,
    manualTimers: [...timersOf(6), ...timersOf(6, 2)],
    script: [
      ...deliver('S4', aInRound0.proposal('S1'), aInRound0.prevote('S1'), votesOn(null, 0).precommit('S3')),
      ...deliver('S4', ...others.slice(0, 2).map(aInRound0.precommit)),
      settle,
      ...deliver('S4', aInRound0.precommit('S3')),
      until([{ node: 'S4', field: 'decisions.1', is: 'A' }], 'S4 must decide "A"', tendermintRules.deciding),
      ...steps,
      settle,
      until(
        Object.entries({ ...startOfHeight2, step: 'propose' }).map(([field, is]) => ({ node: 'S4', field, is })),
        'S4 must begin height 2 in round 0 and step propose, with no lock and no valid value, whatever arrives after its decision',
        tendermintRules.deciding,
      ),
    ],
  });

export const prevotesAfterDecision = afterDecision(
  'it gets the missing prevotes',
  deliver('S4', ...others.slice(1).map(aInRound0.prevote)),
);

export const roundsAfterDecision: readonly Scenario[] = [
  afterDecision('its precommit timeout fires', timeUp(['S4'], 'precommit', 0)),
  afterDecision(
    'it gets a proposal and prevotes for round 1',
    deliver('S4', ...others.map(votesOn('A', 1).prevote), votesOn('A', 1).proposal('S2')),
  ),
];
