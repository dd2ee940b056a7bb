import { isEndlessLoop } from '../../cluster/code-error.ts';
import { randomFor, type Random } from '../../kernel/random.ts';
import type { SuiteRun } from '../suite-run.ts';
import type { TestFailure } from '../test-failure.ts';
import { recordChoices, replayChoices, shrinkChoices, type Choices } from './choices.ts';

/**
 * A source of generated test cases.
 *
 * A failing case is shrunk by repeating it with smaller random numbers. So draw only from `random`, put the simplest
 * item first in `pick`, make `false` the simple outcome of `chance`, and use `drawList` for lists. Every sequence of
 * draws must give a legal case.
 */
export interface FuzzTarget {
  /** Draws one case from `random` and checks it with `table`, `simulate` or another test function. */
  readonly check: (random: Random) => Promise<unknown>;
  /** A whole number: how often the target is drawn, relative to a cluster run. Cheap targets should weigh more. */
  readonly weight: number;
  /** Checks a second case of the same seed when fuzzing, once the first has passed. Each is shrunk by itself. */
  readonly followUp?: FuzzTarget['check'];
  /** Likewise checks a third case, in which groups of servers take turns. */
  readonly search?: FuzzTarget['check'];
  /** Likewise checks a fourth case, in which events or private data outlast their round. */
  readonly outlasting?: FuzzTarget['check'];
  /** Likewise checks a fifth case, from a table of sizes. */
  readonly sized?: FuzzTarget['check'];
}

/** The budget for shrinking a case, in calls of the submission and in attempts per unit of the target's weight. */
const SHRINK_CALLS_MAX = 30_000;
const SHRINK_ATTEMPTS_PER_WEIGHT = 60;

/** The case that one seed draws from a target. */
export class GeneratedCase {
  readonly #suiteRun: SuiteRun;
  readonly #target: FuzzTarget;
  readonly #seed: number;
  #choices: Choices = [];
  #isDiscarded = false;

  constructor(suiteRun: SuiteRun, target: FuzzTarget, seed: number) {
    this.#suiteRun = suiteRun;
    this.#target = target;
    this.#seed = seed;
  }

  /** Runs the case silently. Returns its failure, unless the reference fails it too. */
  async #findFailure(): Promise<TestFailure | undefined> {
    const random = recordChoices(randomFor(this.#seed, 'generated case'));
    this.#choices = random.choices;
    const failed = await this.#attempt(random, 'submission');
    const referenceFailure = failed && (await this.#attempt(replayChoices(this.#choices), 'reference'));
    if (!referenceFailure) return failed;
    this.#isDiscarded = true;
    const { during = '', summary, got } = referenceFailure.failure;
    this.#suiteRun.record.discardedRuns.push({
      during,
      seed: this.#seed,
      summary: got === undefined ? summary : `${summary} (${got})`,
    });
    return undefined;
  }

  /** Runs the case. If it fails, shrinks it and throws the failure with the details that reports need. */
  async check(): Promise<void> {
    const failed = await this.#findFailure();
    if (!failed) return;
    const { untilFailure, withoutShrinking, tell } = this.#suiteRun.binding.options;
    if (untilFailure || withoutShrinking || this.#suiteRun.needsOnlyVerdict) throw failed;
    if (tell !== 'whole' && isShrinkable(failed)) await this.#shrink(failed);
    await this.rerun();
    // Code that keeps data outside its state may pass the second time.
    throw failed;
  }

  /** Reruns the case as an ordinary part of the test, unless it was discarded because the reference fails it too. */
  async rerun(): Promise<void> {
    if (this.#isDiscarded) return;
    await this.#suiteRun.caseRunner.runGenerated(this.#seed, () => this.#target.check(replayChoices(this.#choices)));
  }

  async #shrink(original: TestFailure): Promise<void> {
    const host = await this.#suiteRun.loader.loadSubmission([0]);
    const callsMax = host.calls + SHRINK_CALLS_MAX;
    let attemptsLeft = SHRINK_ATTEMPTS_PER_WEIGHT * this.#target.weight;
    this.#choices = await shrinkChoices(this.#choices, {
      isSpent: () => attemptsLeft <= 0 || host.calls > callsMax,
      attempt: async (choices) => {
        const random = replayChoices(choices);
        const failed = await this.#attempt(random, 'submission');
        attemptsLeft = isEndlessLoop(failed?.failure) ? 0 : attemptsLeft - 1;
        if (!failed || !isSameKind(failed, original)) return undefined;
        return (await this.#attempt(replayChoices(choices), 'reference')) ? undefined : random.choices;
      },
    });
  }

  #attempt(random: Random, code: 'submission' | 'reference'): Promise<TestFailure | undefined> {
    return this.#suiteRun.caseRunner.tryGenerated(this.#seed, () => this.#target.check(random), code);
  }
}

/** Stubs and hidden state don't depend on the case, and attempts that exceed a limit are too slow. */
function isShrinkable({ failure: { finding = '' } }: TestFailure): boolean {
  return !['NOT-WRITTEN', 'G-HIDDEN-STATE', 'ENDLESS-LOOP', 'MESSAGE-STORM', 'LIVELOCK'].includes(finding);
}

function isSameKind(a: TestFailure, b: TestFailure): boolean {
  return (
    a.verdict === b.verdict && a.failure.finding === b.failure.finding && a.failure.rule?.id === b.failure.rule?.id
  );
}
