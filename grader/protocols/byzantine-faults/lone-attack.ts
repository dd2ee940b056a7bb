import { drawPicture } from '../../explain/diagram/picture.ts';
import { ValueNames } from '../../explain/diagram/value-names.ts';
import { describedBy, type DescribedRow } from '../../explain/failure.ts';
import type { RowFacts } from '../../harness/suite/failure-facts.ts';
import { electionSafety } from '../raft/checkers/election-safety.ts';
import { leaderCompleteness } from '../raft/checkers/leader-completeness.ts';
import { stateMachineSafety } from '../raft/checkers/state-machine-safety.ts';
import { ofCorrect } from '../../harness/checkers/byzantine/correct.ts';
import { oneValueLearned } from '../../harness/checkers/byzantine/one-value-learned.ts';
import type { NodeInit, HostedNode } from '../../harness/cluster/hosted-node.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run, type SimulationOptions } from '../../harness/cluster/simulation.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Goal, LoneAttack } from './parts.ts';
import type { Checker, Rule } from '../../harness/trace/checker.ts';
import { summarizeRun } from '../../explain/transcript/narrate.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import { describeShortfall } from './attack-shortfall.ts';
import { scriptLines, type ScriptRun } from './script-lines.ts';
import { validateAttack } from './lone-attack-shape.ts';
import { victimFactory, type VictimStack, type Victim } from './factory.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { encodeTraceTail } from '../../explain/transcript/trace-tail.ts';
import type { SuiteRun } from '../../harness/suite/suite-run.ts';
import { TestFailure, failureOfFault } from '../../harness/suite/test-failure.ts';
import { messageOf, plainProblem, splitProblem, type Problem } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/** The safety properties that can be attacked, each with its protocol and a checker that ignores faulty nodes. */
export const goals = {
  ES: { victim: 'raft', checker: ofCorrect(electionSafety) },
  LC: { victim: 'raft', checker: ofCorrect(leaderCompleteness) },
  SMS: { victim: 'raft', checker: ofCorrect(stateMachineSafety) },
  AGREE: { victim: 'paxos', checker: ofCorrect(oneValueLearned) },
} as const satisfies Record<string, { readonly victim: Victim; readonly checker: Checker }>;

const goalNames: Readonly<Record<Goal, string>> = {
  ES: 'Election Safety',
  LC: 'Leader Completeness',
  AGREE: 'agreement in Paxos',
};

/** Scenario settings shared by all attacks. */
const baseScenario: Omit<Scenario, 'name'> = { servers: 3, f: 1, manualTimers: ['election', 'retry'], clients: 0 };

interface Attempt extends Pick<SimulationOptions, 'onScriptStep'> {
  readonly scenario: Scenario;
  readonly goal: keyof typeof goals;
  readonly seed: number;
  readonly stack: VictimStack;
}

/** Runs an attack scenario once, checking only the goal's property. */
export async function runAttack(
  { scenario, goal, seed, stack, onScriptStep }: Attempt,
  open: (init: NodeInit) => HostedNode | Promise<HostedNode>,
): Promise<Run> {
  const { victim, checker } = goals[goal];
  return runScenario({
    scenario: { ...baseScenario, ...(victim === 'paxos' && { clients: 2 }), ...scenario },
    seed,
    open: (init) => open({ ...init, stack }),
    protocol: victimFactory(victim).view,
    checkers: [checker],
    onScriptStep,
  });
}

/**
 * A test of the submission's attack with a single faulty server. All nodes run the reference solutions, and the harness
 * makes the faulty one misbehave as the attack specifies.
 */
export interface LoneAttacked {
  readonly goal: Goal;
  readonly rule: Rule;
  /** Number of seeds to try. One success is enough, because message delays vary with the seed. */
  readonly seeds: number;
}

/** Creates the suite function `loneAttack`, which checks that the submitted attack violates its target property. */
export function defineLoneAttack(suiteRun: SuiteRun) {
  return async function loneAttack({ goal, rule, seeds }: LoneAttacked): Promise<void> {
    // Load two independent copies of the submitted module, numbered 0 and 1. Their results must agree.
    const host = await suiteRun.loader.loadSubmission([0, 1]);
    const during = `the attack on ${goal}`;
    const fail = (problem: Problem | string, played?: PlayedAttack): never => {
      if (played) suiteRun.reporter.transcript(played.run, { during, seed: played.run.seed }, 'shown');
      const isHarmless = typeof problem === 'object' && problem.kind === 'harmless-attack';
      const facts: RowFacts = {
        kind: 'row',
        during,
        rule,
        summary: isHarmless
          ? `Your attack doesn't break ${goalNames[goal]}. ${messageOf(problem)}`
          : `Your attack on ${goalNames[goal]} doesn't count: ${messageOf(problem)}.`,
        rows: [{ name: goal, ...splitProblem(problem) }],
        wrong: (typeof problem === 'object' && problem.wrong) || wrong.result(),
        ...(played && { servers: played.run.servers.length, seed: played.run.seed }),
      };
      throw new TestFailure('fail', facts, played && describedBy(() => describePlayedAttack(goal, played)));
    };
    const firstCall = await host.callPure(0, { call: 'attack', args: [goal], made: [] });
    if (firstCall.fault) throw failureOfFault(firstCall.fault, { kind: 'check', during, rule }, firstCall.output);
    const secondCall = await host.callPure(1, { call: 'attack', args: [goal], made: [] });
    if (!isEqual(firstCall.result, secondCall.result))
      throw new TestFailure('learner-error', {
        kind: 'divergence',
        during,
        summary: 'Two calls with the same goal returned different attacks: the code keeps state between calls.',
        finding: 'G-HIDDEN-STATE',
      });
    const rejection = validateAttack(firstCall.result, goal);
    const fact = wrong.result(...(rejection?.path ?? []));
    if (rejection?.kind === 'too-strong')
      fail({
        kind: 'attacker-too-strong',
        message: `it exceeds the attacker's powers: ${rejection.message}`,
        wrong: fact,
      });
    if (rejection) fail(plainProblem(rejection.message, fact));
    const { firstSeed, seeds: seedsOverride } = suiteRun.binding.options;
    const lastSeed = firstSeed + (seedsOverride ?? seeds) - 1;
    for (let seed = firstSeed; seed <= lastSeed; seed++) {
      const isBroken = await runWithControl(suiteRun, host, {
        attack: firstCall.result as LoneAttack,
        goal,
        seed,
        isLast: seed === lastSeed,
        fail,
      });
      if (isBroken) return;
    }
  };
}

interface PlayedAttack extends Omit<ScriptRun, 'events'> {
  readonly run: Run;
}

/** Returns the fields of a failure that show the script's steps, and the nodes at the end. */
function describePlayedAttack(goal: Goal, { run, script, stepStarts }: PlayedAttack): DescribedRow {
  const { events } = run.trace;
  const picture = drawPicture(events, events, new ValueNames(events));
  return {
    eventLog: summarizeRun(events, 60),
    isScript: true,
    example: scriptLines(goal, { script, events, stepStarts }),
    ...(picture && { picture }),
    trace: encodeTraceTail(events),
  };
}

interface Trial {
  readonly attack: LoneAttack;
  readonly goal: Goal;
  readonly seed: number;
  readonly isLast: boolean;
  readonly fail: (problem: Problem | string, played?: PlayedAttack) => never;
}

/**
 * Runs the attack, then a control run with no faulty server, which must not violate the goal. Returns whether the
 * attack succeeded; fails the test if it didn't and this is the last seed.
 */
async function runWithControl(
  suiteRun: SuiteRun,
  host: CodeHost,
  { attack, goal, seed, isLast, fail }: Trial,
): Promise<boolean> {
  const { faulty, script } = attack;
  const common = { goal, seed, stack: goals[goal].victim };
  const open = (init: NodeInit): HostedNode | Promise<HostedNode> => host.openNode(0, init);
  const during = `the attack on ${goal}`;
  const play = async (scenario: Scenario & Pick<LoneAttack, 'script'>): Promise<PlayedAttack> => {
    const stepStarts: number[] = [];
    const onScriptStep = (traceLength: number): void => void stepStarts.push(traceLength);
    return { run: await runAttack({ ...common, scenario, onScriptStep }, open), script: scenario.script, stepStarts };
  };
  const played = await play({ name: during, servers: 3, adversaries: faulty, script });
  const { run } = played;
  suiteRun.reporter.transcript(run, { during, seed }, 'whole');
  if (run.error)
    fail(
      {
        kind: 'malformed-message',
        message: `${run.error.node} stopped with an error, probably because of a malformed message: ${run.error.fault.summary}`,
        wrong: wrong.result('script'),
      },
      played,
    );
  // The run exceeded a resource limit.
  if (run.exceeded) fail('the run exceeded the limit on messages or events', played);
  if (!run.broken)
    return isLast
      ? fail(
          {
            kind: 'harmless-attack',
            message: describeShortfall(goal, run.trace.events, Object.keys(faulty)),
            details: { behaviour: Object.values(faulty)[0]?.do, injects: script.some((step) => step.do === 'inject') },
          },
          played,
        )
      : false;
  const control = await play({
    name: `${during}, everybody being honest`,
    servers: 3,
    script: script.filter((step) => step.do !== 'inject'),
  });
  if (control.run.broken)
    fail('the script also breaks it with no faulty server, so the Byzantine behaviour is not the cause', control);
  suiteRun.record.addRun(run.handled + control.run.handled, { ...reachOf(run.trace.events), [`${goal} broken`]: 1 });
  suiteRun.record.addHash(run.trace.hash());
  return true;
}
