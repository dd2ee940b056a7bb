import { stopHere } from '../cluster/calls.ts';
import type { Fault } from '../cluster/fault.ts';
import { takeOffence, takeOutput } from '../cluster/guard.ts';
import type { Run } from '../cluster/simulation.ts';
import { encode } from '../kernel/codec.ts';
import { digestOf } from '../trace/trace.ts';
import { storyOf } from '../telling/story.ts';
import { transcript } from '../telling/transcript.ts';
import { filesOf, type SuiteBinding } from './binding.ts';
import { findCause } from './cause/find-cause.ts';
import type { Again } from './cause/trials.ts';
import type { Holder, Instance } from './holder.ts';
import { kitOf } from '../protocol/known.ts';
import { tellWhenStopped } from './stuck.ts';
import { OUTPUT_LINES, WatchedHolder } from './watched-holder.ts';
import { endingOf } from './run-ending.ts';
import type { DeclaredCase, Failure, Reach, SuiteFault, TestVerdict, ToldRun } from './outcome.ts';

/** So many tests in a row have to lead to the same function. */
const AGREED = 3;

/** Thrown by a verb: the test is over, and this is what to show. */
export class TestFailure extends Error {
  readonly verdict: TestVerdict;
  readonly failure: Failure;

  constructor(verdict: TestVerdict, failure: Failure) {
    super(failure.summary);
    this.name = 'TestFailure';
    this.verdict = verdict;
    this.failure = { ...stopHere(), ...failure };
  }
}

/** The process that held the code has ended: nothing else of this test can be tried. */
export class Stopped extends TestFailure {}

interface Ending {
  readonly verdict: TestVerdict;
  readonly failure: Failure;
}

/** Whoever holds the code under test; the reference in its place; and both, for trials. */
export interface Holders {
  readonly holder: Holder;
  readonly reference?: Holder | undefined;
  readonly onTrial?: Holder | undefined;
}

/** What has been done in a test. */
interface Tally {
  runs: number;
  events: number;
  readonly reach: Record<string, number>;
  hash: string;
  readonly suiteFaults: SuiteFault[];
  readonly suiteProblems: string[];
  readonly cases: DeclaredCase[];
  /** What follows is built of the code's own answers. */
  goesOnFromAnswers: boolean;
}

const nothingDone = (): Tally => ({
  runs: 0,
  events: 0,
  reach: {},
  hash: '',
  suiteFaults: [],
  suiteProblems: [],
  cases: [],
  goesOnFromAnswers: false,
});

/** The tests of one suite file, run one after the other, and what the verbs have done in the current one. */
export class Session {
  readonly binding: SuiteBinding;
  #holder: WatchedHolder;
  readonly #reference: Holder | undefined;
  #onTrial: Holder | undefined;
  #again: Again | undefined;
  #elsewhere: readonly Again[] = [];
  /** What the tests that failed have led to. */
  readonly #atFault: string[] = [];
  #test = '';
  #done = nothingDone();
  /** The test is only repeated, and nobody hears of it. */
  #isAgain = false;

  constructor(binding: SuiteBinding, { holder, reference, onTrial }: Holders) {
    this.binding = binding;
    this.#holder = this.#watched(holder);
    this.#reference = reference && this.#watched(reference);
    this.#onTrial = onTrial && this.#watched(onTrial);
  }

  #watched(holder: Holder): WatchedHolder {
    return new WatchedHolder(holder, () => this.binding.onAnswer?.());
  }

  /** The code under test, with these instances loaded. A file that fails to load fails the test that asked. */
  async holding(instances: readonly Instance[]): Promise<WatchedHolder> {
    for (const instance of instances) {
      const fault = await this.#holder.load(instance);
      if (!fault) continue;
      const { output, ...what } = fault;
      this.blame(what, { atLoad: true }, output);
    }
    return this.#holder;
  }

  /** From here on the test is built of what the code has answered: a scenario may be wrong because the code is. */
  goOnFromAnswers(): void {
    this.#done.goesOnFromAnswers = true;
  }

  /** The reference in the place of the code under test, to see whether it fares any better; undefined where there is none, or where that tells nothing. */
  async holdingReference(): Promise<Holder | undefined> {
    if (this.#done.goesOnFromAnswers) return undefined;
    await this.#reference?.load(0);
    return this.#reference;
  }

  /** If the test ends now, this makes what failed once more, for whoever looks for the cause; `elsewhere` are other runs that may fail alike. Else the whole test is made again. */
  canRepeat(again: Again, elsewhere: readonly Again[] = []): void {
    this.#again = again;
    this.#elsewhere = elsewhere;
  }

  /** Declares a hidden test by the name that the task's list gives it. */
  readonly test = (name: string, body: () => Promise<void>): void => {
    this.binding.register(
      name,
      () => this.#run(name, body),
      () => this.#practise(body),
    );
  };

  /** What has run once runs faster. The code under test isn't touched: it may still change. */
  async #practise(body: () => Promise<void>): Promise<void> {
    if (this.#reference) await this.#repeat(body)(this.#reference);
  }

  /** How far a long test has come; `of` is how many there are in all, where that is known. */
  alive(done: number, of?: number): void {
    if (!this.#isAgain) this.binding.emit({ kind: 'alive', test: this.#test, done, ...(of !== undefined && { of }) });
  }

  /** Tells a run in full, where that was asked for: one that failed as it is shown, or every one as it was. */
  tell(run: Run, { during, seed }: Pick<ToldRun, 'during' | 'seed'>, kind: 'shown' | 'whole'): void {
    const { tell, traces } = this.binding.options;
    if (tell !== kind || this.#isAgain) return;
    const { trace } = run;
    const ending = endingOf(run);
    this.#say({
      during,
      ...(seed !== undefined && { seed }),
      events: trace.events.length,
      hash: trace.hash(),
      lines: transcript(trace.events),
      story: storyOf(trace.events.slice(0, run.broken?.step), run.error),
      ...(ending && { ending }),
      ...(traces && { trace: encode(trace.events) }),
    });
  }

  /** Tells something else than one run, where all is to be told. */
  tellAll(run: () => ToldRun): void {
    if (this.binding.options.tell === 'whole' && !this.#isAgain) this.#say(run());
  }

  #say(run: ToldRun): void {
    this.binding.emit({ kind: 'told', test: this.#test, run });
  }

  /** How many runs of this test are over. */
  get runs(): number {
    return this.#done.runs;
  }

  count(events: number, reach: Reach): void {
    const done = this.#done;
    done.runs++;
    done.events += events;
    for (const [name, times] of Object.entries(reach)) done.reach[name] = (done.reach[name] ?? 0) + times;
  }

  /** A run doesn't count, for it goes wrong with the reference too. */
  disregard(fault: SuiteFault): void {
    this.#done.suiteFaults.push(fault);
  }

  /** Records a mistake in how the current test is written. It does not affect the verdict. */
  reportSuiteProblem(problem: string): void {
    this.#done.suiteProblems.push(problem);
  }

  /** Records a row or scenario of the current test, so that references to it can be checked. */
  declareCase(declared: DeclaredCase): void {
    this.#done.cases.push(declared);
  }

  /** Adds a trace's hash to the test's own. */
  seal(hash: string): void {
    this.#done.hash = digestOf(this.#done.hash + hash);
  }

  /** Ends the test over something that node code did. */
  blame({ verdict, ...fault }: Fault, about: Partial<Failure> = {}, output: readonly string[] = []): never {
    throw new TestFailure(verdict, {
      ...about,
      ...fault,
      ...(output.length > 0 && { output: output.slice(0, OUTPUT_LINES) }),
    });
  }

  async #run(name: string, body: () => Promise<void>): Promise<void> {
    this.#test = name;
    this.#done = nothingDone();
    this.#again = undefined;
    this.#elsewhere = [];
    this.#holder.begin();
    tellWhenStopped(() => this.#holder.whatHangs(), filesOf(this.binding));
    takeOffence();
    takeOutput();
    this.binding.emit({ kind: 'start', test: name });
    try {
      await body();
    } catch (error) {
      this.#end(error instanceof TestFailure ? await this.#withCause(this.#withPlace(error), body) : ourFault(error));
      throw error;
    }
    const output = this.#holder.printed;
    this.#end({ verdict: 'pass', ...(output.length > 0 && { output }) });
  }

  /** Where code in another process was stopped, nobody but the one who asked knows what it was about. */
  #withPlace({ verdict, failure }: TestFailure): Ending {
    const what = verdict === 'timeout' ? this.#holder.whatHangs() : undefined;
    return { verdict, failure: what === undefined ? failure : { ...failure, summary: `${failure.summary} ${what}.` } };
  }

  async #withCause({ verdict, failure }: Ending, body: () => Promise<void>): Promise<Ending> {
    const [again, onTrial] = [this.#again ?? this.#repeat(body), this.#onTrial];
    const { untilFailure, withoutCauses } = this.binding.options;
    if (!onTrial || untilFailure || withoutCauses || this.#isAgreed() || failure.finding === 'NOT-WRITTEN')
      return { verdict, failure };
    // Code that the reference has answered for may do anything; whatever comes of it changes no verdict.
    this.binding.emit({ kind: 'ended', test: this.#test, verdict, failure });
    try {
      if (await onTrial.load(0)) return { verdict, failure };
      const found = await findCause(onTrial, again, {
        together: kitOf(this.binding.part).together,
        elsewhere: this.#elsewhere,
      });
      if (!found) return { verdict, failure };
      // A test that is built of answers may fail over what was wrong in these: then nobody is known to fail alone.
      const { isAlone, ...cause } = found.cause;
      const isSure = !this.#done.goesOnFromAnswers;
      if (isSure) this.#atFault.push(cause.function);
      return { verdict, failure: { ...failure, ...found, cause: { ...cause, ...(isSure && isAlone && { isAlone }) } } };
    } catch (error) {
      // What has hung once may hang in every test.
      if (error instanceof Stopped) this.#onTrial = undefined;
      return { verdict, failure };
    }
  }

  /** One mistake fails many tests: when the last ones have all led to one function, there is no need to look again. */
  #isAgreed(): boolean {
    const last = this.#atFault.slice(-AGREED);
    return last.length === AGREED && new Set(last).size === 1;
  }

  /** For verbs that know nothing smaller to repeat. */
  #repeat(body: () => Promise<void>): Again {
    return async (holder) => {
      const [judged, done] = [this.#holder, this.#done];
      this.#holder = this.#watched(holder);
      this.#done = nothingDone();
      this.#isAgain = true;
      try {
        await body();
        return { deeds: [] };
      } catch (thrown) {
        if (!(thrown instanceof TestFailure)) throw thrown;
        const { verdict, failure } = thrown;
        return {
          deeds: [],
          failure: `${verdict} ${failure.finding ?? ''} in ${failure.during ?? ''}`,
          isError: verdict === 'learner-error',
        };
      } finally {
        this.#holder = judged;
        this.#done = done;
        this.#isAgain = false;
      }
    };
  }

  #end({
    verdict,
    failure,
    output,
  }: {
    readonly verdict: TestVerdict;
    readonly failure?: Failure;
    readonly output?: readonly string[];
  }): void {
    const { reach, runs, events, hash, suiteFaults, suiteProblems, cases } = this.#done;
    this.binding.emit({
      kind: 'end',
      test: this.#test,
      verdict,
      ...(failure && { failure }),
      ...(output && { output }),
      reach,
      runs,
      events,
      ...(hash !== '' && { hash }),
      ...(suiteFaults.length > 0 && { suiteFaults }),
      ...(suiteProblems.length > 0 && { suiteProblems }),
      ...(cases.length > 0 && { cases }),
    });
  }
}

function ourFault(error: unknown): { verdict: TestVerdict; failure: Failure } {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { verdict: 'grader-error', failure: { summary: `The hidden suite itself failed: ${text}` } };
}
