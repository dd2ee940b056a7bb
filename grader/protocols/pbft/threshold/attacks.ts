import { describedBy, type DescribedRow } from '../../../explain/failure.ts';
import type { StoryEvent } from '../../../explain/story/evidence.ts';
import { storyOfEvidence } from '../../../explain/story/key-events.ts';
import { Timeline } from '../../../explain/story/timeline.ts';
import { summarizeRun } from '../../../explain/transcript/narrate.ts';
import type { CodeHost, Instance } from '../../../harness/cluster/code-host.ts';
import { runScenario, type Run } from '../../../harness/cluster/simulation.ts';
import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { checkersNamed, nodeFactoryOf } from '../../../harness/protocol/registry.ts';
import type { FailedCase } from '../../../harness/suite/failed-case.ts';
import type { FailedRow, RowFacts } from '../../../harness/suite/failure-facts.ts';
import { splitProblem, type Problem } from '../../../harness/suite/problem.ts';
import { reachOf } from '../../../harness/suite/reach.ts';
import type { Row } from '../../../harness/suite/row.ts';
import type { SuiteRun } from '../../../harness/suite/suite-run.ts';
import { TestFailure } from '../../../harness/suite/test-failure.ts';
import { runRow } from '../../../harness/suite/verbs/table.ts';
import type { Rule } from '../../../harness/trace/checker.ts';
import { presenceOf } from '../../../harness/trace/subject.ts';
import { digestOf } from '../../../harness/trace/trace.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { Attack } from './parts.ts';
import { attackOutcomeOf, readAttack, scenarioOf, checkAttackOutcome, checkNoAttack } from './claim.ts';
import type { Sizes } from './quorum-properties.ts';

/** The arguments for one `findAttack` call, and the explanation shown if it fails. */
export interface AttackedSizes extends Sizes {
  readonly because: string;
}

/** A test of the submission's `findAttack`: the test cases (`rows`) and the rule to cite if one fails. */
export interface Attacked {
  readonly rule: Rule;
  readonly rows: readonly AttackedSizes[];
}

/** Maximum number of lines in the summary of a replayed attack. */
const SHOWN_LINES = 60;

/**
 * Creates the suite function `attacks`, which replays the submission's attacks on task 17's nodes and checks that each
 * breaks the claimed property.
 */
export function defineAttacks(suiteRun: SuiteRun) {
  return async function attacks({ rule, rows }: Attacked): Promise<void> {
    // Load two independent copies of the submitted module, numbered 0 and 1. Their results must agree.
    const host = await suiteRun.loader.loadSubmission([0, 1]);
    const failures: FailedCheck[] = [];
    for (const [i, row] of rows.entries()) {
      suiteRun.reporter.progress(i, rows.length);
      const failed = await new AttackCheck(suiteRun, host, row, rule).check();
      if (failed) failures.push(failed);
      if (failed && suiteRun.isRerun) break;
    }
    const [first] = failures;
    if (first)
      throw new TestFailure('fail', { ...first.failure, rows: failures.map(({ row }) => row) }, first.failedCase);
  };
}

interface FailedCheck {
  readonly failure: Omit<RowFacts, 'rows'>;
  readonly row: FailedRow;
  readonly failedCase?: FailedCase;
}

/** Checks the result of `findAttack` for one set of sizes. */
class AttackCheck {
  readonly #suiteRun: SuiteRun;
  readonly #host: CodeHost;
  readonly #sizes: AttackedSizes;
  readonly #rule: Rule;
  readonly #name: string;

  constructor(suiteRun: SuiteRun, host: CodeHost, sizes: AttackedSizes, rule: Rule) {
    this.#suiteRun = suiteRun;
    this.#host = host;
    this.#sizes = sizes;
    this.#rule = rule;
    this.#name = `n = ${sizes.n}, f = ${sizes.f}, quorums of ${sizes.quorum}`;
  }

  /** Returns the failure, or undefined if the result is correct. */
  async check(): Promise<FailedCheck | undefined> {
    const claim = await this.#callFindAttack(0);
    if (!isEqual(claim, await this.#callFindAttack(1))) {
      throw new TestFailure('learner-error', {
        kind: 'divergence',
        summary:
          'Two calls to findAttack with the same arguments returned different results: the code keeps state between calls.',
        finding: 'G-HIDDEN-STATE',
        during: this.#name,
      });
    }
    if (claim === null) return this.#toFailure(checkNoAttack(this.#sizes));
    const attack = readAttack(claim, this.#sizes);
    if ('message' in attack) return this.#toFailure(attack);
    const run = await this.#run(scenarioOf(attack, this.#sizes, this.#name));
    const outcome = attackOutcomeOf(run, attack);
    const runLabel = { during: `${this.#name}: an attack on ${attack.breaks}`, seed: run.seed };
    this.#suiteRun.reporter.transcript(run, runLabel, 'whole');
    const failed = this.#toFailure(checkAttackOutcome(attack, outcome, this.#sizes), run);
    if (failed) this.#suiteRun.reporter.transcript(run, runLabel, 'shown');
    else this.#recordRun(run, outcome);
    return failed && { ...failed, failedCase: describedBy(() => tellFailedAttack(run, attack)) };
  }

  async #callFindAttack(instance: Instance): Promise<unknown> {
    const { n, f, quorum, because } = this.#sizes;
    const row: Row = { name: this.#name, calls: [{ call: 'findAttack', args: [n, f, quorum] }], because };
    const { calls } = await runRow(this.#suiteRun, this.#host, instance, row, this.#rule);
    return calls.at(-1)?.result;
  }

  #run(scenario: ReturnType<typeof scenarioOf>): Promise<Run> {
    const { part, options } = this.#suiteRun.binding;
    return runScenario({
      scenario,
      seed: options.firstSeed,
      open: (init) => this.#host.openNode(0, init),
      protocol: nodeFactoryOf(part).view,
      checkers: checkersNamed(['BFT-AGREE']),
    });
  }

  #toFailure(problem: Problem | undefined, run?: Run): FailedCheck | undefined {
    if (problem === undefined) return undefined;
    const during = this.#name;
    const { n, f, quorum, because: summary } = this.#sizes;
    const row = { name: during, inputs: { n, f, quorum }, ...splitProblem(problem) };
    const runDetails = run && { servers: n, seed: run.seed };
    return {
      failure: {
        kind: 'row',
        summary,
        during,
        rule: this.#rule,
        got: row.got,
        wrong: problem.wrong ?? wrong.result(),
        ...runDetails,
      },
      row,
    };
  }

  #recordRun(run: Run, outcome: string): void {
    this.#suiteRun.record.addRun(run.handled, { ...reachOf(run.trace.events), [`attacks on ${outcome}`]: 1 });
    this.#suiteRun.record.addHash(digestOf(canonicalText([this.#name, run.trace.hash()])));
  }
}

const PRIMARY = 'S1';
const REQUESTS = ['x', 'y'] as const;

/** Tells what became of each request at sequence number 1: the attack's pre-prepares, and who executed it. */
function tellFailedAttack({ trace, servers }: Run, attack: Attack): DescribedRow {
  const timeline = new Timeline(trace.events);
  const correct = servers.filter((id) => !attack.faulty.includes(id));
  const evidence: StoryEvent[] = [];
  const facts = correct.includes(PRIMARY) ? [`The primary ${PRIMARY} is correct.`] : [];
  for (const request of REQUESTS) {
    const hasRequest = (value: unknown): boolean => presenceOf(request).read({ value }) !== undefined;
    const prePrepares = timeline.steps.flatMap((step) => {
      const { node, event } = step;
      const isInjected = event.kind === 'message' && attack.faulty.includes(event.from) && correct.includes(node);
      return isInjected && event.message.type === 'pre-prepare' && hasRequest(event.message)
        ? { step, from: event.from }
        : [];
    });
    const fromPrimary = prePrepares.filter(({ from }) => from === PRIMARY).map(({ step }) => step);
    const executions = trace.events
      .filter((event) => event.kind === 'leave')
      .filter(({ departure }) => departure.kind === 'apply' && departure.index === 1 && hasRequest(departure.entry));
    const [first] = prePrepares;
    if (fromPrimary[0]) evidence.push({ event: fromPrimary[0] });
    else if (first)
      evidence.push({
        event: first.step,
        note: `${first.step.node} ignores it, because ${first.from} is not the primary`,
      });
    if (executions[0]) evidence.push({ event: executions[0] });
    const execution = `executed at sequence number 1 by ${listReplicas(executions)}`;
    if (correct.includes(PRIMARY)) facts.push(`Request ${request} was ${execution}.`);
    else if (fromPrimary.length === 0)
      facts.push(`No correct replica got a pre-prepare for ${request} from the primary.`);
    else facts.push(`Request ${request} was proposed to ${listReplicas(fromPrimary)}, and ${execution}.`);
  }
  const log = summarizeRun(trace.events, SHOWN_LINES);
  return { ...storyOfEvidence(timeline, log, evidence), stalledState: [facts.join(' ')] };
}

function listReplicas(events: readonly { readonly node: NodeId }[]): string {
  return [...new Set(events.map(({ node }) => node))].sort().join(', ') || 'no correct replica';
}
