import {
  ask,
  connect,
  expect,
  heal,
  inOrder,
  invoke,
  note,
  outlastingRuns,
  pbftMessages,
  putOp,
  say,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  stepsWithin,
  test,
  viewChangeInvariants,
  viewChangeRules,
  viewChangeSpace,
  wait,
  type Configuration,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/view-change';
import { A, B, four } from './messages.ts';
import { sizes } from './sizes.ts';

const checkers = viewChangeInvariants;
const { until } = stepsWithin(10_000);
const mustComplete = { settleWithinMs: 30_000, mustAnswer: true };
const [silent, puppet] = [{ do: 'silent' }, { do: 'puppet' }] as const;

const timeout = (...nodes: readonly NodeId[]): ScriptStep[] =>
  nodes.map((node) => ({ do: 'timeout', node, timer: 'view' }));

const untilExecuted = (node: NodeId, seq: number): ScriptStep =>
  until(
    [{ node, field: 'lastExecuted', atLeast: seq }],
    `${node} must execute the requests up to sequence number ${seq}`,
    viewChangeRules.progress,
  );

/**
 * Builds a scenario in which C1 has sent request A, and C2 has sent request B. The script sends the faulty replica's
 * messages and fires the view timers.
 */
function scripted(name: string, faulty: NodeId, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    servers: 4,
    clients: 2,
    adversaries: { [faulty]: puppet },
    manualTimers: ['view'],
    script: [ask('C1', invoke(A.op)), wait(15), ask('C2', invoke(B.op)), wait(60), ...script],
  };
}

test('replaces faulty primaries, even two in a row', () =>
  simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      { name: 'the primary is silent', servers: 4, clients: 1, adversaries: { S1: silent }, ...mustComplete },
      {
        name: 'the primaries of views 0 and 1 are silent',
        servers: 7,
        clients: 1,
        adversaries: { S1: silent, S2: silent },
        ...mustComplete,
      },
      {
        name: 'the primary is silent, and messages take longer than the timeout',
        servers: 4,
        clients: 1,
        adversaries: { S1: silent },
        network: { delayMsMin: 300, delayMsMax: 350 },
        ...mustComplete,
      },
    ],
  }));

test('carries committed requests into the new view', () =>
  simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      scripted('the faulty primary lets only S4 commit a request, and omits that request from its VIEW-CHANGE', 'S1', [
        ...say('S1', ['S3', 'S4'], pbftMessages(B).prePrepare()),
        ...say('S1', ['S4'], pbftMessages(B).commit('S1')),
        untilExecuted('S4', 1),
        ...say('S1', ['S2'], four.viewChange('S1', 1)),
        ...timeout('S4'),
        untilExecuted('S2', 2),
      ]),
      scripted('the faulty primary skips sequence numbers', 'S1', [
        ...say('S1', ['S2', 'S3', 'S4'], four.prePrepare(0, 3, B)),
        wait(30),
        ...timeout('S3', 'S4'),
        untilExecuted('S3', 4),
      ]),
      scripted('the faulty replica supports different requests for one sequence number in views 0 and 1', 'S1', [
        note("C2's request prepares at S3 alone"),
        { do: 'cut', links: [['S3', 'S4']] },
        ...say('S1', ['S3', 'S4'], pbftMessages(B).prePrepare()),
        wait(30),
        connect(['S1', 'S2', 'S4']),
        note("view 1 starts without S3, and commits C1's request"),
        ...say('S1', ['S2', 'S4'], four.viewChange('S1', 1)),
        ...timeout('S4'),
        wait(40),
        ...say(
          'S1',
          ['S2', 'S4'],
          pbftMessages(A, { view: 1 }).prepare('S1'),
          pbftMessages(A, { view: 1 }).commit('S1'),
        ),
        untilExecuted('S4', 1),
        wait(20),
        heal,
        ...timeout('S2', 'S4'),
        untilExecuted('S3', 2),
      ]),
      {
        name: 'the new primary has missed a checkpoint',
        situations: [
          inOrder('S3 executed five requests in view 0', { node: 'S3', after: { view: 0, lastExecuted: 5 } }),
        ],
        servers: 4,
        clients: 1,
        manualTimers: ['view'],
        script: [
          connect(['S1', 'S3', 'S4']),
          ...[1, 2, 3, 4, 5].flatMap((value) => [ask('C1', invoke(putOp('x', value))), wait(60)]),
          connect(['S2', 'S3', 'S4']),
          ask('C1', invoke(putOp('x', 6))),
          wait(20),
          ...timeout('S3', 'S4'),
          untilExecuted('S2', 6),
        ],
      },
    ],
  }));

test('does not let one faulty replica force or forge a view change', () => {
  const others = ['S1', 'S3', 'S4'];
  const viewChangeOfS2 = four.viewChange('S2', 1);
  return simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      {
        ...scripted('S2 invents a NEW-VIEW that swaps two requests', 'S2', [
          ...say(
            'S2',
            others,
            four.newView(1, [viewChangeOfS2, viewChangeOfS2, viewChangeOfS2]),
            four.prePrepare(1, 1, B),
          ),
          wait(50),
        ]),
        situations: [
          inOrder("S3 had executed both requests before S2's messages arrived", {
            node: 'S3',
            event: { from: 'S2', kind: 'message' },
            before: { lastExecuted: 2 },
          }),
        ],
      },
      scripted('S2 demands one view change after another', 'S2', [
        ...say('S2', others, viewChangeOfS2, viewChangeOfS2, four.viewChange('S2', 2), four.viewChange('S2', 5)),
        wait(50),
        expect(
          others.map((node) => ({ node, field: 'view', is: 0 })),
          'S1, S3 and S4 must stay in view 0, because only one replica asks for a view change',
          viewChangeRules.leaving,
        ),
      ]),
      scripted('S1 proposes nothing, and demands the next view in which it is the primary', 'S1', [
        ...say('S1', ['S2', 'S3', 'S4'], four.viewChange('S1', 4)),
        ...timeout('S4'),
        untilExecuted('S2', 2),
      ]),
    ],
  });
});

const configurations: readonly Configuration[] = [
  { servers: 4, levels: ['delays near the timeout'] },
  { servers: 4, faults: ['pause'], levels: ['very late messages', 'lying primaries'], variant: 1 },
  { servers: 4, levels: ['lost messages', 'lying successors', 'four clients'], variant: 2 },
];

test('keeps agreement despite random delays and Byzantine replicas', async () => {
  for (const configuration of configurations)
    await simulate({ ...simulationOf(viewChangeSpace, configuration), seeds: 2 });
  // The runs above may finish without any view change.
  await simulate({
    checkers,
    seeds: 1,
    scenario: {
      name: 'the primary is silent, and delays vary widely',
      servers: 4,
      clients: 1,
      adversaries: { S1: silent },
      network: { delayMsMin: 1, delayMsMax: 60 },
      ...mustComplete,
    },
  });
  await simulateAll(outlastingRuns(viewChangeSpace, { servers: 4 }));
  await simulateAll(sizedRuns(sizes));
});
