import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { Failure, TestLine, ToldRun } from '../harness/suite/outcome.ts';
import { failureOfEnding, notRunAfterLoading, notRunAfterStops, type EndingKind } from '../harness/suite/ending.ts';
import type { ManifestTest, StandIn, TaskManifest, TestResult, Verdict } from '../results/model.ts';
import type { JobSuite, JobUnit, UnitLine } from './job.ts';
import type { Ending } from './launch.ts';
import type { Limits } from './limits.ts';
import { OwnParts } from './own-parts.ts';

/** What is known about every listed test of one submission. Starts with nothing passed, and only a test's own end that says `pass` changes that. */
export interface Ledger {
  /** A child is about to run what is pending; in a capstone, with which of the learner's own parts. */
  readonly begin: (own: JobUnit['own']) => JobUnit['own'];
  /** False where the line doesn't count, for its test is to be run again. */
  readonly record: (line: UnitLine) => boolean;
  /** The submission is to blame for the end of its child; its other tests are to be run again, within bounds. */
  readonly blame: (ending: Ending) => void;
  /** The child ran all its suites, so a test without a verdict is a mistake of its suite. */
  readonly finish: (over: NonNullable<Ending['over']>) => void;
  /** Gives up on the tests that have no verdict yet. */
  readonly giveUp: (verdict: 'not-run' | 'grader-error', summary?: string) => void;
  readonly pending: () => readonly JobSuite[];
  /** A child has ended while it looked for the function at fault. */
  readonly hasDiedTrying: () => boolean;
  /** Whether tests are to be run again with other parts around the submission: at once, or when the child is done. */
  readonly again: () => 'at once' | 'later' | undefined;
  /** The learner's own parts in whose place references were put. */
  readonly standIns: () => readonly StandIn[];
  readonly results: () => readonly TestResult[];
  /** Mistakes of the suites, not of the submission. */
  readonly suiteErrors: () => readonly string[];
}

interface Entry {
  readonly test: ManifestTest;
  registered: boolean;
  running: boolean;
  readonly told: ToldRun[];
  /** How it ended, while its cause is still looked for. */
  ended?: Extract<TestLine, { kind: 'ended' }>;
  result: TestResult | null;
}

export function createLedger(
  unit: number,
  task: string,
  manifest: TaskManifest,
  limits: Pick<Limits, 'stopsMax' | 'silenceMsMax'> & Pick<SuiteOptions, 'untilFailure'>,
  wanted: (test: string) => boolean = () => true,
): Ledger {
  const entries: readonly Entry[] = manifest.tests.map((test) => ({
    test,
    registered: false,
    running: false,
    told: [],
    // What isn't wanted is settled before it begins.
    result: wanted(test.name) ? null : { ...test, verdict: 'not-run', runs: 0, events: 0 },
  }));
  const suiteErrors = new Set<string>();
  const ownParts = new OwnParts();
  let loading = 0;
  let stops = 0;
  let hasDiedTrying = false;

  const find = (suite: string, name: string): Entry | null => {
    const entry = entries.find(({ test }) => test.suite === suite && test.name === name);
    if (!entry) {
      suiteErrors.add(
        `The suite ${suite} of ${task} has a test “${name}” that task.json does not list: add it there, or remove the test.`,
      );
    }
    return entry ?? null;
  };

  const isExcused = (entry: Entry, verdict: Verdict, failure?: Failure): boolean => {
    if (limits.untilFailure || !ownParts.excuses(entry.test.name, verdict, failure)) return false;
    entry.running = false;
    entry.told.length = 0;
    return true;
  };

  const recordTest = (suite: string, line: TestLine): boolean => {
    const entry = find(suite, line.test);
    if (!entry || entry.result) return true;
    entry.running = line.kind !== 'end';
    if (line.kind === 'told') entry.told.push(line.run);
    if (line.kind === 'ended') entry.ended = line;
    if (line.kind !== 'end') return true;
    if (line.verdict === 'pass') ownParts.passed(line.test);
    else if (isExcused(entry, line.verdict, line.failure)) return false;
    entry.result = {
      ...entry.test,
      verdict: line.verdict,
      ...(line.failure && { failure: line.failure }),
      ...(line.output && { output: line.output }),
      ...(line.reach && { reach: line.reach }),
      ...(line.hash && { hash: line.hash }),
      ...(line.suiteFaults && { suiteFaults: line.suiteFaults }),
      ...(line.suiteProblems && { suiteProblems: line.suiteProblems }),
      ...(line.cases && { cases: line.cases }),
      ...(entry.told.length > 0 && { told: entry.told }),
      runs: line.runs,
      events: line.events,
    };
    if (limits.untilFailure && line.verdict !== 'pass') giveUp('not-run');
    return true;
  };

  const settle = (entry: Entry, verdict: Verdict, failure?: Failure): void => {
    entry.running = false;
    entry.result = { ...entry.test, verdict, ...(failure && { failure }), runs: 0, events: 0 };
  };

  const unsettled = (): readonly Entry[] => entries.filter(({ result }) => !result);

  const pending = (): readonly JobSuite[] => {
    const all = unsettled().map(({ test }) => test);
    const first = all.filter(({ name }) => !ownParts.isLast(name));
    const open = first.length > 0 ? first : all;
    return [...new Set(open.map(({ suite }) => suite))].map((name) => ({
      name,
      tests: open.filter(({ suite }) => suite === name).map((test) => test.name),
    }));
  };

  const giveUp: Ledger['giveUp'] = (verdict, summary) => {
    for (const entry of unsettled()) settle(entry, verdict, summary === undefined ? undefined : { summary });
  };

  const blame = (ending: Ending): void => {
    const culprit = entries.find(({ running }) => running);
    if (culprit?.ended) {
      // It had failed already; only the cause was not found.
      const { test, verdict, failure } = culprit.ended;
      recordTest(culprit.test.suite, { kind: 'end', test, verdict, runs: 0, events: 0, ...(failure && { failure }) });
      loading = 0;
      hasDiedTrying = true;
      return;
    }
    const isLoading = loading > 0;
    const { file } = manifest;
    const found = failureOfEnding({ isLoading, limitMs: limits.silenceMsMax, file, ...ending, kind: kindOf(ending) });
    if (culprit && isExcused(culprit, ...found)) {
      loading = 0;
      return;
    }
    if (culprit) settle(culprit, ...found);
    if (culprit && isLoading) giveUp('not-run', notRunAfterLoading(file).summary);
    if (culprit && limits.untilFailure) giveUp('not-run');
    stops += 1;
    if (stops >= limits.stopsMax) giveUp('not-run', notRunAfterStops(stops).summary);
    loading = 0;
  };

  const finish = (over: NonNullable<Ending['over']>): void => {
    for (const entry of unsettled().filter(
      ({ test }) => !ownParts.isExcused(test.name) && !ownParts.isLast(test.name),
    )) {
      const broken = over.broken.find((one) => one.unit === unit && one.suite === entry.test.suite);
      const summary = broken
        ? `The suite ${entry.test.suite} of ${task} failed to load: ${broken.message}`
        : entry.registered
          ? `The suite ${entry.test.suite} of ${task} ended without reporting this test.`
          : `task.json of ${task} lists this test, but its suite ${entry.test.suite} has no test with that name.`;
      settle(entry, 'grader-error', { summary });
    }
  };

  return {
    begin: (own) =>
      ownParts.begin(
        own,
        pending().flatMap(({ tests }) => tests),
      ),
    record: (line) => {
      if (line.kind === 'test') return recordTest(line.suite, line.line);
      if (line.kind === 'loading') loading += 1;
      if (line.kind === 'loaded') loading -= 1;
      const entry = line.kind === 'registered' ? find(line.suite, line.test) : null;
      if (entry) entry.registered = true;
      return true;
    },
    blame,
    finish,
    giveUp,
    pending,
    hasDiedTrying: () => hasDiedTrying,
    again: () => (ownParts.isOutdated ? 'at once' : ownParts.hasExcused ? 'later' : undefined),
    standIns: () => ownParts.standIns,
    results: () => entries.map(({ test, result }) => result ?? { ...test, verdict: 'not-run', runs: 0, events: 0 }),
    suiteErrors: () => [...suiteErrors],
  };
}

/** A child that said it had run everything and didn't has crashed. */
function kindOf({ kind, over }: Ending): EndingKind {
  const known = over?.died ?? kind;
  return known === 'over' || known === 'stopped' ? 'crashed' : known;
}
