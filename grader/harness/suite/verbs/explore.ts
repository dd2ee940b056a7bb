import type { CodeHost, Instance } from '../../cluster/code-host.ts';
import type { OpenNode } from '../../cluster/hosted-node.ts';
import { replay } from '../../cluster/replay.ts';
import { clientsOf } from '../../cluster/run-conditions.ts';
import type { Schedule } from '../../cluster/schedule.ts';
import type { Run } from '../../cluster/simulation.ts';
import {
  explore as exploreModel,
  type Counterexample,
  type Exploration,
  type PartialExploration,
} from '../../explore/explore.ts';
import { findHiddenState, type HiddenStateEvidence } from '../../explore/hidden-state.ts';
import type { Goal, Model } from '../../explore/model.ts';
import { MAX_STEPS_PER_EVENT } from '../../explore/node-run.ts';
import { canonicalText } from '../../kernel/plain.ts';
import { checkersNamed } from '../../protocol/registry.ts';
import { digestOf } from '../../trace/trace.ts';
import { wrong } from '../../trace/wrong-fact.ts';
import type { PlayRun } from '../failed-case.ts';
import { failureOfRun, HIDDEN_STATE_EXPLANATION } from '../failed-run.ts';
import type { MonitoredCodeHost } from '../monitored-code-host.ts';
import { INCOMPLETE_EXPLORATIONS, type Reach } from '../outcome.ts';
import { reachOf } from '../reach.ts';
import type { SuiteRun } from '../suite-run.ts';
import { TestFailure } from '../test-failure.ts';

/** A model to explore, and the names of the checkers that must hold in all its states. */
export interface Explored extends Model {
  readonly checkers: readonly string[];
}

/**
 * The number of random walks that check for hidden state (data stored outside the node's state). Each has at most
 * `STEPS_MAX` steps.
 */
const WALKS = 200;
const STEPS_MAX = 12;
/** Hidden state often makes the state space infinite, so a long exploration is also checked once before it ends. */
const EARLY_CHECK = { afterRuns: 2000, walks: 20 } as const;
/**
 * Creates `explore`, which tries every order of events that a model allows and fails with the shortest counterexample.
 */
export function defineExplore(suiteRun: SuiteRun) {
  return async function explore(explored: Explored): Promise<void> {
    const { checkers: names, ...model } = explored;
    const host = await suiteRun.loader.loadSubmission([0, 1, 2]);
    host.during = model.name;
    const checkers = checkersNamed(names, suiteRun.binding.task);
    const open: OpenNode = (init) => host.openNode(0, init);
    let isCheckedEarly = false;
    const exploration = await exploreModel({
      model,
      checkers,
      open,
      concurrency: host.width,
      onProgress: (states) => suiteRun.reporter.progress(states),
      onDepth: async (soFar) => {
        const { runs } = soFar.graph;
        if (isCheckedEarly || runs < EARLY_CHECK.afterRuns) return;
        isCheckedEarly = true;
        await checkHiddenState(suiteRun, host, model, soFar, EARLY_CHECK.walks);
        // The walks don't count against the exploration's run limit.
        soFar.graph.runs = runs;
      },
    });
    const { found } = exploration;
    if (found) await confirmCounterexample(suiteRun, host, explored, exploration, found);
    await checkHiddenState(suiteRun, host, model, exploration, WALKS);
    if (exploration.missed) throw missedGoalFailure(exploration.missed, model, exploration.states);
    suiteRun.record.addHash(digestOf(canonicalText([exploration.verdict, exploration.states, exploration.depth])));
    suiteRun.record.addRun(exploration.states, coverageOf(exploration));
  };
}

async function checkHiddenState(
  suiteRun: SuiteRun,
  submission: CodeHost,
  model: Model,
  { graph, unstarted, states }: PartialExploration,
  walks: number,
): Promise<void> {
  const walk = (host: CodeHost, openInOtherInstance?: OpenNode): Promise<HiddenStateEvidence | undefined> => {
    const open: OpenNode = (init) => host.openNode(0, init);
    return findHiddenState(graph, unstarted, {
      walks,
      stepsMax: STEPS_MAX,
      open,
      openInOtherInstance: openInOtherInstance ?? open,
      concurrency: openInOtherInstance ? host.width : 1,
    });
  };
  const difference = await walk(submission, openInOtherInstances(submission));
  if (!difference) return;
  const { name: during, servers } = model;
  const summary = `${difference.node} behaved differently when the grader repeated an event on the same state. ${HIDDEN_STATE_EXPLANATION}`;
  throw new TestFailure(
    'learner-error',
    { kind: 'divergence', during, servers, states, summary, finding: 'G-HIDDEN-STATE' },
    { kind: 'divergent-walk', difference, repeat: walk },
  );
}

/**
 * Opens nodes in instances 1 and 2 of the submission, alternating by node and incarnation. Exploration uses instance 0.
 */
function openInOtherInstances(host: CodeHost): OpenNode {
  return (init) => host.openNode((1 + ((Number(init.node.slice(1)) + init.life) % 2)) as Instance, init);
}

/**
 * Replays a counterexample on real nodes in other instances of the submission, and fails the test only if it
 * reproduces.
 */
async function confirmCounterexample(
  suiteRun: SuiteRun,
  host: MonitoredCodeHost,
  { name: during, servers, clients = 0, start = {}, checkers }: Explored,
  { states, graph }: Exploration,
  { schedule, transition }: Counterexample,
): Promise<void> {
  const { adversaries, timers } = graph;
  const runSetup = { servers, clients, start, adversaries, checkers, atOnce: { timers: [...timers] } };
  const failureOf = (run: Run, repeat: PlayRun): TestFailure =>
    failureOfRun({ kind: 'run', run, origin: { during, runSetup, states }, play: repeat }, suiteRun.binding.part);
  const play = (steps: Schedule, open = openInOtherInstances(host), eventsMax = Infinity): Promise<Run> =>
    replay({
      eventsMax,
      schedule: steps,
      seed: 1,
      servers: graph.servers,
      clients: clientsOf({ clients }),
      adversaries,
      start,
      open,
      checkers: checkersNamed(checkers, suiteRun.binding.task),
      atOnce: graph,
    });
  if (transition.isLivelocked) {
    // Omit the step that never terminates.
    const run = await play(schedule.slice(0, -1));
    const exceeded = { kind: 'events', limit: MAX_STEPS_PER_EVENT } as const;
    const eventsMax = run.handled + MAX_STEPS_PER_EVENT;
    throw failureOf({ ...run, exceeded }, async (open) => {
      const rerun = await play(schedule, open, eventsMax);
      return rerun.handled < eventsMax ? rerun : { ...rerun, exceeded };
    });
  }
  const run = await host.withOutput(() => play(schedule));
  if (run.broken || run.error) throw failureOf(run, (open) => play(schedule, open));
}

function missedGoalFailure(
  { node, when, otherwise, rule }: Goal,
  { name, servers }: Model,
  states: number,
): TestFailure {
  const [condition] = when;
  return new TestFailure('fail', {
    kind: 'check',
    during: name,
    servers,
    states,
    rule,
    ...(condition && { wrong: { ...wrong.state(...condition.field.split('.')), node } }),
    summary: `${otherwise}; the grader tried every order of events.`,
  });
}

/** Returns coverage counters. Each local transition of a node counts once, however many global states contain it. */
function coverageOf({ verdict, states, transitions }: Exploration): Reach {
  return {
    'states explored': states,
    ...(verdict === 'cut' && { [INCOMPLETE_EXPLORATIONS]: 1 }),
    ...(verdict === 'violated' && { 'counterexamples that did not happen again': 1 }),
    ...reachOf(transitions.flatMap(({ events }) => events)),
  };
}
