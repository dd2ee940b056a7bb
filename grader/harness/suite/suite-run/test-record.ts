import type { CodeHost } from '../../cluster/code-host.ts';
import { digestOf } from '../../trace/trace.ts';
import type { DeclaredCase, Measurement, Reach, SuiteFault } from '../outcome.ts';

export type Measurer = (submission: CodeHost, reference: CodeHost | undefined) => Promise<readonly Measurement[]>;

/** What a test accumulates while it runs. */
export class TestRecord {
  runs = 0;
  events = 0;
  /** Coverage counters. */
  readonly reach: Record<string, number> = {};
  hash = '';
  /** The scenarios so far, without those of generated cases. */
  readonly scenarios: { readonly name: string; readonly passedSeeds: ReadonlySet<number> }[] = [];
  /** Runs that don't count, because the reference fails them too. */
  readonly discardedRuns: SuiteFault[] = [];
  /** Mistakes in how the test is written. They don't affect the verdict. */
  readonly suiteProblems: string[] = [];
  /** The test's rows and scenarios, so that references to them can be checked. */
  readonly cases: DeclaredCase[] = [];
  /** Measurements to take once the test has passed. */
  readonly measurers: Measurer[] = [];
  /** Set once the test builds inputs from the submission's results. An invalid scenario may then be its fault. */
  usesSubmissionResults = false;

  /** Adds a completed run's event count and coverage counters. */
  addRun(events: number, reach: Reach): void {
    this.runs++;
    this.events += events;
    this.addReach(reach);
  }

  addReach(reach: Reach): void {
    for (const [name, times] of Object.entries(reach)) this.reach[name] = (this.reach[name] ?? 0) + times;
  }

  /** Folds a trace's hash into the test's hash. */
  addHash(hash: string): void {
    this.hash = digestOf(this.hash + hash);
  }

  /** Adds a scenario, and returns the set that collects its passing seeds. */
  addScenario(name: string): Set<number> {
    const passedSeeds = new Set<number>();
    this.scenarios.push({ name, passedSeeds });
    return passedSeeds;
  }

  copy(): TestRecord {
    return Object.assign(new TestRecord(), this, {
      reach: { ...this.reach },
      scenarios: [...this.scenarios],
      discardedRuns: [...this.discardedRuns],
      suiteProblems: [...this.suiteProblems],
      cases: [...this.cases],
      measurers: [...this.measurers],
    });
  }
}
