import { withExplanation, type Failure } from '../../../explain/failure.ts';
import type { LineFindings } from '../../../explain/findings.ts';
import type { TestLine } from '../../../harness/suite/outcome.ts';
import type { RunTranscript } from '../../../explain/run-transcript.ts';
import {
  failureOfTermination,
  notRunAfterLoading,
  notRunAfterStops,
  type TerminationKind,
} from '../../../harness/suite/termination.ts';
import { endsTesting, type StopOptions } from '../../results/ends-testing.ts';
import type { ManifestTest, ReplacedPart, TaskManifest, TestResult, Verdict } from '../../results/model.ts';
import type { JobSuite, JobUnit, UnitLine } from '../job.ts';
import type { ChildExit } from '../backend.ts';
import type { Limits } from '../limits.ts';
import { isOwnFailure } from '../own-failure.ts';
import { EarlierParts } from './earlier-parts.ts';

/**
 * Tracks the results of one submission's tests across process restarts. A test passes only if it explicitly reports a
 * pass.
 */
export interface TestLedger {
  /**
   * Call before a child process runs the pending tests. Some tasks' tests also run the learner's solutions to earlier
   * tasks, called earlier parts. Takes all of those, and returns the ones that the child should use.
   */
  readonly begin: (parts: JobUnit['own']) => JobUnit['own'];
  /**
   * Records a message from the child. Returns false if it is a verdict that is discarded because the test will be
   * retried.
   */
  readonly record: (line: UnitLine) => boolean;
  /** Attributes a crash or exceeded limit to the running test. The others stay pending until `abnormalExitsMax`. */
  readonly recordAbnormalExit: (exit: ChildExit) => void;
  /**
   * Records a normal exit, given the child's final message. Tests that should have reported a verdict but didn't become
   * grader errors.
   */
  readonly finish: (finalMessage: NonNullable<ChildExit['finalMessage']>) => void;
  /** Assigns this verdict to all tests that have none. */
  readonly giveUp: (verdict: 'not-run' | 'grader-error', summary?: string) => void;
  readonly pending: () => readonly JobSuite[];
  /** The tests without a result, including those that wait for a retry. */
  readonly unfinished: () => readonly ManifestTest[];
  /** Whether a child died while searching for the faulty function. */
  readonly diedInCauseSearch: () => boolean;
  /**
   * When to rerun tests with reference solutions in place of earlier parts: immediately, after the child finishes, or
   * not at all.
   */
  readonly retryTiming: () => 'at once' | 'later' | undefined;
  /** The learner's earlier parts that were replaced by references. */
  readonly replacedParts: () => readonly ReplacedPart[];
  readonly results: () => readonly TestResult[];
  /** Errors in the suites themselves. */
  readonly suiteErrors: () => readonly string[];
}

interface Entry {
  readonly test: ManifestTest;
  registered: boolean;
  running: boolean;
  readonly transcripts: RunTranscript[];
  /** The provisional result, reported before the search for the faulty function. */
  provisional?: Extract<TestLine, { kind: 'ended' }>;
  findings?: LineFindings;
  result: TestResult | null;
}

/** Creates the ledger for the submission at `unitIndex` in the child's job. */
export function createLedger(
  unitIndex: number,
  task: string,
  manifest: TaskManifest,
  limits: Pick<Limits, 'abnormalExitsMax' | 'heartbeatTimeoutMs'> & StopOptions,
  isSelected: (test: string) => boolean = () => true,
): TestLedger {
  const entries: readonly Entry[] = manifest.tests.map((test) => ({
    test,
    registered: false,
    running: false,
    transcripts: [],
    // Unselected tests start out as `not-run`.
    result: isSelected(test.name) ? null : { ...test, verdict: 'not-run', runs: 0, events: 0 },
  }));
  const suiteErrors = new Set<string>();
  const earlierParts = new EarlierParts();
  let loading = 0;
  let abnormalExits = 0;
  let diedInCauseSearch = false;

  const find = (suite: string, name: string): Entry | null => {
    const entry = entries.find(({ test }) => test.suite === suite && test.name === name);
    if (!entry && !manifest.omittedTests?.includes(name)) {
      suiteErrors.add(
        `The suite ${suite} of ${task} has a test “${name}” that task.json does not list: add it there, or remove the test.`,
      );
    }
    return entry ?? null;
  };

  const scheduleRetry = (entry: Entry, verdict: Verdict, failure?: Failure): boolean => {
    const { name, step = Infinity } = entry.test;
    const mayRetryEarly =
      entries.every(({ result }) => !result?.failure) && unsettled().some(({ test }) => (test.step ?? 0) > step);
    if (limits.untilFailure || !earlierParts.scheduleRetry(name, verdict, failure, mayRetryEarly)) return false;
    entry.running = false;
    return true;
  };

  const recordTest = (suite: string, line: TestLine): boolean => {
    const entry = find(suite, line.test);
    if (!entry || entry.result) return true;
    entry.running = line.kind !== 'end';
    // A retry must not inherit anything from the previous attempt.
    if (line.kind === 'start') {
      delete entry.findings;
      delete entry.provisional;
      entry.transcripts.length = 0;
    }
    // `ended` carries a provisional verdict, and `end` the final result.
    if (line.kind === 'transcript') entry.transcripts.push(line.run);
    if (line.kind === 'ended') entry.provisional = line;
    if (line.kind !== 'end') return true;
    const isFinal =
      line.verdict === 'pass'
        ? earlierParts.recordPass(line.test)
        : isOwnFailure(task, line) || !scheduleRetry(entry, line.verdict, line.failure);
    if (!isFinal) return false;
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
      ...(line.measurements && { measurements: line.measurements }),
      ...(entry.transcripts.length > 0 && { transcripts: entry.transcripts }),
      runs: line.runs,
      events: line.events,
    };
    if (endsTesting(limits, entry.result)) giveUp('not-run');
    return true;
  };

  const settle = (entry: Entry, verdict: Verdict, failure?: Failure): void => {
    entry.running = false;
    entry.result = { ...entry.test, verdict, ...(failure && { failure }), runs: 0, events: 0 };
  };

  const unsettled = (): readonly Entry[] => entries.filter(({ result }) => !result);

  const pending = (): readonly JobSuite[] => {
    const all = unsettled().map(({ test }) => test);
    const next = earlierParts.selectNext(all.map(({ name }) => name));
    const selected = all.filter(({ name }) => next.includes(name));
    return [...new Set(selected.map(({ suite }) => suite))].map((name) => ({
      name,
      tests: selected.filter(({ suite }) => suite === name).map((test) => test.name),
    }));
  };

  const giveUp: TestLedger['giveUp'] = (verdict, summary) => {
    for (const entry of unsettled())
      settle(entry, verdict, summary === undefined ? undefined : { kind: 'abort', summary });
  };

  const recordAbnormalExit = (exit: ChildExit): void => {
    const active = entries.find(({ running }) => running);
    if (active?.provisional) {
      // The process died during a rerun for feedback, after the test had its verdict.
      recordTest(active.test.suite, { runs: 0, events: 0, ...active.provisional, kind: 'end' });
      loading = 0;
      diedInCauseSearch = true;
      return;
    }
    const isLoading = loading > 0;
    const { file } = manifest;
    const outcome = failureOfTermination({
      isLoading,
      limitMs: limits.heartbeatTimeoutMs,
      file,
      ...exit,
      kind: kindOf(exit),
    });
    if (active && scheduleRetry(active, ...outcome)) {
      loading = 0;
      return;
    }
    if (active) settle(active, ...outcome);
    if (active && isLoading) giveUp('not-run', notRunAfterLoading(file).summary);
    if (active?.result && endsTesting(limits, active.result)) giveUp('not-run');
    abnormalExits += 1;
    if (abnormalExits >= limits.abnormalExitsMax) giveUp('not-run', notRunAfterStops(abnormalExits).summary);
    loading = 0;
  };

  const finish = (finalMessage: NonNullable<ChildExit['finalMessage']>): void => {
    for (const entry of unsettled().filter(({ test }) => !earlierParts.awaitsAnotherProcess(test.name))) {
      const loadError = finalMessage.suiteLoadErrors.find(
        (one) => one.unit === unitIndex && one.suite === entry.test.suite,
      );
      const summary = loadError
        ? `The suite ${entry.test.suite} of ${task} failed to load: ${loadError.message}`
        : entry.registered
          ? `The suite ${entry.test.suite} of ${task} ended without reporting this test.`
          : `task.json of ${task} lists this test, but its suite ${entry.test.suite} has no test with that name.`;
      settle(entry, 'grader-error', { kind: 'abort', summary });
    }
  };

  return {
    begin: (parts) =>
      earlierParts.begin(
        parts,
        pending().flatMap(({ tests }) => tests),
      ),
    record: (line) => {
      if (line.kind === 'test') return recordTest(line.suite, line.line);
      if (line.kind === 'located')
        for (const entry of entries) if (entry.test.name === line.test) entry.findings = line.findings;
      if (line.kind === 'loading') loading += 1;
      if (line.kind === 'loaded') loading -= 1;
      const entry = line.kind === 'registered' ? find(line.suite, line.test) : null;
      if (entry) entry.registered = true;
      return true;
    },
    recordAbnormalExit,
    finish,
    giveUp,
    pending,
    unfinished: () => unsettled().map(({ test }) => test),
    diedInCauseSearch: () => diedInCauseSearch,
    retryTiming: () => (earlierParts.isOutdated ? 'at once' : earlierParts.hasRetries ? 'later' : undefined),
    replacedParts: () => earlierParts.replacedParts,
    results: () => entries.map(resultOf),
    suiteErrors: () => [...suiteErrors],
  };
}

function resultOf({ test, result, findings }: Entry): TestResult {
  if (!result) return { ...test, verdict: 'not-run', runs: 0, events: 0 };
  return result.failure && findings ? { ...result, failure: withExplanation(result.failure, findings) } : result;
}

/** Classifies an abnormal exit, treating it as a crash if no other cause is known. */
function kindOf({ kind, finalMessage }: ChildExit): TerminationKind {
  const cause = finalMessage?.died ?? kind;
  return cause === 'over' || cause === 'stopped' ? 'crashed' : cause;
}
