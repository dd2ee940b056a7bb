import { storyOfAttack } from '../../harness/localize/events/key-events.ts';
import { electionSafety } from '../raft/checkers/election-safety.ts';
import { leaderCompleteness } from '../raft/checkers/leader-completeness.ts';
import { stateMachineSafety } from '../raft/checkers/state-machine-safety.ts';
import { ofCorrect } from '../../harness/checkers/byzantine/correct.ts';
import { oneValueLearned } from '../../harness/checkers/byzantine/one-value-learned.ts';
import type { NodeInit, HostedNode } from '../../harness/cluster/hosted-node.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Goal, LoneAttack } from './attack.ts';
import type { Checker, Rule } from '../../harness/trace/checker.ts';
import { summarizeRun } from '../../harness/transcript/narrate.ts';
import { reachOf } from '../../harness/transcript/reach.ts';
import { validateAttack } from './lone-attack-shape.ts';
import { victimFactory, type VictimStack, type Victim } from './factory.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { encodeTraceTail } from '../../harness/suite/failed-run.ts';
import type { Session } from '../../harness/suite/session.ts';
import { failWithFault, TestFailure } from '../../harness/suite/test-failure.ts';
import { messageOf, plainProblem, splitProblem, type Problem } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/** The safety properties that can be attacked, each with its protocol and a checker that ignores faulty nodes. */
export const goals = {
  ES: { victim: 'raft', checker: ofCorrect(electionSafety) },
  LC: { victim: 'raft', checker: ofCorrect(leaderCompleteness) },
  SMS: { victim: 'raft', checker: ofCorrect(stateMachineSafety) },
  AGREE: { victim: 'paxos', checker: ofCorrect(oneValueLearned) },
} as const satisfies Record<string, { readonly victim: Victim; readonly checker: Checker }>;

/** Scenario settings shared by all attacks. */
const baseScenario: Omit<Scenario, 'name'> = { servers: 3, f: 1, manualTimers: ['election', 'retry'], clients: 0 };

interface Attempt {
  readonly scenario: Scenario;
  readonly goal: keyof typeof goals;
  readonly seed: number;
  readonly stack: VictimStack;
}

/** Runs an attack scenario once, checking only the goal's property. */
export async function runAttack(
  { scenario, goal, seed, stack }: Attempt,
  open: (init: NodeInit) => HostedNode | Promise<HostedNode>,
): Promise<Run> {
  const { victim, checker } = goals[goal];
  return runScenario({
    scenario: { ...baseScenario, ...(victim === 'paxos' && { clients: 2 }), ...scenario },
    seed,
    open: (init) => open({ ...init, stack }),
    protocol: victimFactory(victim).view,
    checkers: [checker],
    // Only the faulty server can be paused. It may act on any timer, and a submitted attack may rely on that.
    firesCancelledTimers: true,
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
export function defineLoneAttack(session: Session) {
  return async function loneAttack({ goal, rule, seeds }: LoneAttacked): Promise<void> {
    // Load two independent copies of the submitted module, numbered 0 and 1. Their results must agree.
    const host = await session.loader.loadSubmission([0, 1]);
    const during = `the attack on ${goal}`;
    const fail = (problem: Problem | string, run?: Run): never => {
      if (run) session.reporter.transcript(run, { during, seed: run.seed }, 'shown');
      const runDetails = run && {
        servers: run.servers.length,
        seed: run.seed,
        schedule: summarizeRun(run.trace.events, 60),
        ...storyOfAttack(run),
        trace: encodeTraceTail(run.trace.events),
      };
      throw new TestFailure('fail', {
        during,
        rule,
        summary: `The attack on ${goal} proves nothing: ${messageOf(problem)}.`,
        rows: [{ name: goal, ...splitProblem(problem) }],
        wrong: (typeof problem === 'object' && problem.wrong) || wrong.result(),
        ...runDetails,
      });
    };
    const firstCall = await host.callPure(0, { call: 'attack', args: [goal], made: [] });
    if (firstCall.fault) failWithFault(firstCall.fault, { during, rule }, firstCall.output);
    const secondCall = await host.callPure(1, { call: 'attack', args: [goal], made: [] });
    if (!isEqual(firstCall.result, secondCall.result))
      throw new TestFailure('learner-error', {
        during,
        summary: 'Two calls with the same goal returned different attacks: the code keeps state between calls.',
        finding: 'G-HIDDEN-STATE',
      });
    const rejection = validateAttack(firstCall.result, goal);
    const fact = wrong.result(...(rejection?.path ?? []));
    if (rejection?.kind === 'too-strong')
      fail({
        kind: 'attacker-too-strong',
        message: `it exceeds the attacker’s powers: ${rejection.message}`,
        wrong: fact,
      });
    if (rejection) fail(plainProblem(rejection.message, fact));
    const { firstSeed, seeds: seedsOverride } = session.binding.options;
    const lastSeed = firstSeed + (seedsOverride ?? seeds) - 1;
    for (let seed = firstSeed; seed <= lastSeed; seed++) {
      const isBroken = await runWithControl(session, host, {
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

/** Describes the faulty nodes, such as `S3 does “silent”`. */
function describeFaulty({ faulty, script }: LoneAttack): string {
  const injects = script.some((step) => step.do === 'inject');
  return (
    Object.entries(faulty)
      .map(
        ([id, behaviour]) =>
          `${id} does “${behaviour.do}”${behaviour.do === 'puppet' && injects ? ' and is controlled by the script' : ''}`,
      )
      .join(', ') || 'no node is faulty'
  );
}

interface Trial {
  readonly attack: LoneAttack;
  readonly goal: Goal;
  readonly seed: number;
  readonly isLast: boolean;
  readonly fail: (problem: Problem | string, run?: Run) => never;
}

/**
 * Runs the attack, then a control run with no faulty server, which must not violate the goal. Returns whether the
 * attack succeeded; fails the test if it didn't and this is the last seed.
 */
async function runWithControl(
  session: Session,
  host: CodeHost,
  { attack, goal, seed, isLast, fail }: Trial,
): Promise<boolean> {
  const { faulty, script } = attack;
  const common = { goal, seed, stack: goals[goal].victim };
  const open = (init: NodeInit): HostedNode | Promise<HostedNode> => host.openNode(0, init);
  const during = `the attack on ${goal}`;
  const run = await runAttack({ ...common, scenario: { name: during, servers: 3, adversaries: faulty, script } }, open);
  session.reporter.transcript(run, { during, seed }, 'whole');
  if (run.error)
    fail(
      {
        kind: 'malformed-message',
        message: `${run.error.node} stopped with an error, probably because of a malformed message: ${run.error.fault.summary}`,
        wrong: wrong.result('script'),
      },
      run,
    );
  // The run exceeded a resource limit.
  if (run.ceiling) fail('the run exceeded the limit on messages or events', run);
  if (!run.broken)
    return isLast
      ? fail(
          {
            kind: 'harmless-attack',
            message: `the attack has no effect: ${describeFaulty(attack)}, and ${goal} still holds among the correct nodes at the end of the script`,
            details: { behaviour: Object.values(faulty)[0]?.do, injects: script.some((step) => step.do === 'inject') },
          },
          run,
        )
      : false;
  const controlRun = await runAttack(
    {
      ...common,
      scenario: {
        name: `${during}, everybody being honest`,
        servers: 3,
        script: script.filter((step) => step.do !== 'inject'),
      },
    },
    open,
  );
  if (controlRun.broken)
    fail(`${goal} is also violated with no faulty node, so the Byzantine behaviour is not the cause`, controlRun);
  session.record.addRun(run.handled + controlRun.handled, { ...reachOf(run.trace.events), [`${goal} broken`]: 1 });
  session.record.addHash(run.trace.hash());
  return true;
}
