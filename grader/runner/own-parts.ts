import type { Failure } from '../harness/suite/outcome.ts';
import type { StandIn, Verdict } from '../results/model.ts';
import type { JobUnit } from './job.ts';

type Own = JobUnit['own'];
type Fails = NonNullable<StandIn['fails']>;

/** The code had to be stopped: only the place where it hung tells which part of it was at work. */
const stopped: readonly Verdict[] = ['timeout', 'memory', 'output-limit', 'crashed', 'not-run'];

/**
 * Which of the learner's earlier parts a capstone runs on. A mistake in them may cost no points here: a test that fails with them
 * counts only when it has failed with references too. A part that is found to be at fault is set aside for the tests to come. All this needs
 * nothing but the files, so it is the same in isolation and for a class.
 */
export class OwnParts {
  /** Why the reference is in the place of a part. */
  readonly #aside = new Map<string, Fails>();
  /** Failures for which no part alone can be blamed: these tests come last, with references only. */
  readonly #last = new Map<string, Fails>();
  #all: readonly string[] = [];
  #inUse: Own = {};
  #excused = new Set<string>();
  #isOutdated = false;

  /** A process is about to run these tests: answers with the parts that it is to use. */
  begin(own: Own, tests: readonly string[]): Own {
    const isLast = tests.length > 0 && tests.every((test) => this.#last.has(test));
    this.#all = Object.keys(own);
    this.#inUse = Object.fromEntries(Object.entries(own).filter(([task]) => !isLast && !this.#aside.has(task)));
    this.#excused = new Set();
    this.#isOutdated = false;
    return this.#inUse;
  }

  /** Whether a test is to be run again, with references in the place of some parts or all. */
  excuses(test: string, verdict: Verdict, failure: Failure | undefined): boolean {
    const inUse = Object.keys(this.#inUse);
    if (inUse.length === 0) return false;
    const fails = { test, summary: failure?.summary ?? verdict };
    if (!this.#isOutdated) {
      const suspects = this.#suspects(verdict, failure);
      if (suspects?.length === 0) return false;
      for (const task of suspects ?? []) this.#aside.set(task, fails);
      this.#isOutdated = suspects !== undefined;
      if (!suspects) this.#last.set(test, fails);
    }
    this.#excused.add(test);
    return true;
  }

  /** What can only be these parts' fault; none where it is the graded file's, undefined where nobody can say. */
  #suspects(verdict: Verdict, { atLoad, location, culprits }: Partial<Failure> = {}): readonly string[] | undefined {
    const inUse = Object.entries(this.#inUse);
    const tasks = inUse.map(([task]) => task);
    const isKnown = atLoad || stopped.includes(verdict);
    if (isKnown && location) return inUse.filter(([, { file }]) => file === location.file).map(([task]) => task);
    if (isKnown) return tasks;
    return culprits && tasks.filter((task) => culprits.includes(task));
  }

  /** A test has passed: where it had failed with the learner's parts, they don't go together. */
  passed(test: string): void {
    const fails = this.#last.get(test);
    if (!fails) return;
    for (const task of this.#all) if (!this.#aside.has(task)) this.#aside.set(task, fails);
  }

  /** Whether the test waits for another process. */
  isExcused(test: string): boolean {
    return this.#excused.has(test);
  }

  isLast(test: string): boolean {
    return this.#last.has(test);
  }

  /** Some test is to be run again. */
  get hasExcused(): boolean {
    return this.#excused.size > 0;
  }

  /** A part has been set aside that the process at work still uses. */
  get isOutdated(): boolean {
    return this.#isOutdated;
  }

  get standIns(): readonly StandIn[] {
    return [...this.#aside].map(([task, fails]) => ({ task, fails }));
  }
}
