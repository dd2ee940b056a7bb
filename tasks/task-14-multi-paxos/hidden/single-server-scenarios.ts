// A table can't see what a write contains. These runs crash S1 to find out, and lose the messages that would reach the
// functions of later steps.

import { ask, crash, expect, multiPaxosRules, restart, roundOf, slowDisk, timeout, wait, write } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { AcceptSlot, PrepareSlots } from '#tasks/task-14-multi-paxos';
import { until } from './scenarios.ts';

const withManualTimers = (name: string, script: readonly ScriptStep[]): Scenario => ({
  name,
  servers: 3,
  manualTimers: ['election', 'heartbeat'],
  script,
});

const muteS1: ScriptStep = { do: 'cut', links: ['S2', 'S3'].map((to) => ['S1', to] as const) };
const startElection: ScriptStep = timeout('S1', 'election');
const reboot: readonly ScriptStep[] = [wait(100), crash('S1'), restart('S1')];
const deliver = (message: PrepareSlots | AcceptSlot): ScriptStep => ({ do: 'inject', from: 'S2', to: 'S1', message });
const injectPrepare = (round: number): ScriptStep => deliver({ type: 'prepare', n: roundOf(round, 'S2'), fromSlot: 1 });
const injectAccept = (round: number): ScriptStep =>
  deliver({ type: 'accept', n: roundOf(round, 'S2'), slot: 1, v: write(`v${round}`) });

export const acceptorCrashes = withManualTimers(
  'S1 gets a prepare for round 1 and an accept request for round 3, crashes, and then gets one for round 2',
  [muteS1, injectPrepare(1), wait(30), injectAccept(3), ...reboot, injectAccept(2), wait(100)],
);

export const prepareDuringWrite = withManualTimers(
  'S1 has a slow disk, and gets an accept request and then a higher prepare',
  [muteS1, slowDisk('S1', 50), injectAccept(1), wait(15), injectPrepare(2), wait(500)],
);

export const candidateCrashes = withManualTimers(
  'S1 starts an election that reaches no peer, crashes, and starts another',
  [muteS1, startElection, ...reboot, startElection, wait(100)],
);

export const leaderCrashes: Scenario = {
  ...withManualTimers('S1 is elected, gets a command, and crashes before any peer hears of it', [
    startElection,
    until([{ node: 'S1', field: 'role', is: 'leader' }], 'S1 must become the leader', multiPaxosRules.leadership),
    muteS1,
    ask('S1', { command: write('a') }),
    ...reboot,
    expect(
      [{ node: 'S1', field: 'accepted.1.v.value', is: 'a' }],
      'The leader must vote for its own proposal, and that vote must survive a crash',
      multiPaxosRules.acceptance,
    ),
  ]),
  tags: ['leader-crashes'],
};
