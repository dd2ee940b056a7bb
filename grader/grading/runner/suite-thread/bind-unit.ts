import type { LoggedBinding } from '../../../explain/counterexamples.ts';
import { InvariantError } from '../../../harness/kernel/invariant.ts';
import { isStrict } from '../../../harness/suite/suite-run/explainer.ts';
import type { LoadedModule } from '../../../harness/protocol/node-factory.ts';
import type { EndLine, TestLine } from '../../../harness/suite/outcome.ts';
import { urlOfInstance, type SuiteBinding } from '../../../harness/suite/binding.ts';
import { shortenTexts } from '../../../harness/suite/shorten-texts.ts';
import { caseLogFor, type RunningCaseLog } from './case-logs.ts';
import { loadersOf } from '../compile/import-compiled.ts';
import { optionsOfUnit, SEPARATE_SUITE, type Job, type JobUnit } from '../job.ts';
import type { SuiteEnvironment } from './suite-environment.ts';
import { locateSuiteError } from './suite-error.ts';
import { TestSharing } from './test-sharing.ts';
import { contracts, shapes } from '../../../protocols/contracts.generated.ts';
import '../../../protocols/index.ts';
import { endsTesting } from '../../results/ends-testing.ts';
import { nameOfTest } from '../../results/test-title.ts';

/** Registers a test with the test runner. */
export type RegisterTest = SuiteBinding['register'];

/** A unit of a job, and the environment in which its suites run. */
export interface UnitContext {
  readonly job: Job;
  readonly unitIndex: number;
  readonly environment: SuiteEnvironment;
}

/** Frequent enough for the parent's watchdog. */
const HEARTBEAT_INTERVAL_MS = 250;
/** Faster progress updates would be unreadable, and each one wakes the parent process. */
const PROGRESS_INTERVAL_MS = 50;

/** Captured before the harness replaces the clock to keep submissions deterministic. */
const nowMs = performance.now.bind(performance);

/** Creates a function that returns true at most once every `ms` milliseconds. */
function throttle(ms: number): () => boolean {
  let lastMs = -Infinity;
  return () => {
    const now = nowMs();
    if (now - lastMs < ms) return false;
    lastMs = now;
    return true;
  };
}

const isHeartbeatDue = throttle(HEARTBEAT_INTERVAL_MS);
const isProgressDue = throttle(PROGRESS_INTERVAL_MS);

/** Sends a rate-limited heartbeat. */
function sendHeartbeat({ send }: SuiteEnvironment): void {
  if (isHeartbeatDue()) send({ kind: 'heartbeat' });
}

/** The indexes of the submissions whose remaining tests are skipped, because a failure has decided their outcome. */
const failedUnits = new Set<number>();

/**
 * Connects a suite to its submission and to the parent's message channel. A unit is one submission with its task's
 * suites. Its `part` names the node module that the task implements, and `own` holds the learner's earlier solutions.
 */
export function bindUnit(context: UnitContext, suiteName: string, register: RegisterTest): LoggedBinding {
  const { job, unitIndex, environment } = context;
  const { send, importModule, sandboxes } = environment;
  const unit = job.units[unitIndex];
  if (!unit) throw new Error(`The job has no unit ${unitIndex}.`);
  const suite = unit.suites.find(({ name }) => name === suiteName) ?? { name: suiteName, tests: [] };
  const options = optionsOfUnit(job, unit);

  const hosts = sandboxes?.forUnit(unit, (kind) =>
    kind === 'heartbeat' ? sendHeartbeat(environment) : send({ kind, unit: unitIndex }),
  );
  const cases = caseLogFor(job, unit, suiteName);
  const sharing =
    job.role &&
    new TestSharing({ role: job.role, suite: suiteName, environment, cases, sandbox: hosts?.submissionHost });
  const importLearnerModule = async (url: string): Promise<LoadedModule> => {
    const isSeparate = suiteName === SEPARATE_SUITE && !job.debug;
    const module = await importModule(isSeparate ? `${url}${url.includes('?') ? '&' : '?'}separate` : url);
    sharing?.watch(module);
    return module;
  };
  const writeTestLine = (line: TestLine): void => {
    const error = 'verdict' in line && line.verdict === 'grader-error' ? line.failure : undefined;
    // An author needs the whole message of a faulty suite.
    const sent = error
      ? { ...line, failure: { ...error, summary: locateSuiteError(error.summary, job.folder) } }
      : shortenTexts(line);
    send({ kind: 'test', unit: unitIndex, suite: suiteName, line: sent });
  };
  /** An `end` line can make the parent show the failure or stop this process, so it waits for the search for the faulty lines. */
  let deferredEnd: EndLine | undefined;
  const runTest = async (test: string, body: () => Promise<void>): Promise<void> => {
    if (failedUnits.has(unitIndex)) return;
    // A table's unhandled rejections are reported late, and must not be blamed on this test.
    await new Promise((resolve) => setImmediate(resolve));
    // The verdict is reported through `emit`, so the rejection can be ignored.
    await body().catch(() => undefined);
    if (!deferredEnd || !cases) return;
    try {
      await reportFaultyLines(context, unit, binding, cases);
    } catch (error) {
      // A failure is still useful without its lines.
      if (isStrict() && error instanceof InvariantError)
        deferredEnd = { ...deferredEnd, verdict: 'grader-error', failure: { kind: 'abort', summary: error.message } };
    }
    writeTestLine(deferredEnd);
    deferredEnd = undefined;
  };
  const contract = contracts[unit.task];
  const binding: LoggedBinding = {
    task: unit.task,
    part: unit.part,
    exports: unit.exports,
    contract: contract && { ...contract, shapes },
    messagesMax: unit.messagesMax,
    submissionFile: unit.submissionFile,
    isReference: unit.isReference,
    register: (test, body, warmUp) => {
      send({ kind: 'registered', unit: unitIndex, suite: suiteName, test });
      if (suite.tests.includes(test)) register(test, () => runTest(test, body), warmUp);
    },
    nameOf: (key) =>
      nameOfTest(
        key,
        unit.tests.filter((test) => test.suite === suiteName),
      ),
    emit: (line) => {
      // The search for the faulty lines may run tests that another process reports.
      if (!suite.tests.includes(line.test)) return;
      if (line.kind === 'alive' && !isProgressDue()) return;
      if (line.kind === 'start') for (const one of Object.values(hosts ?? {})) one.beginTest();
      if (line.kind === 'end') sharing?.checkAftermath(line);
      if (
        line.kind === 'end' &&
        endsTesting(options, { ...unit.tests.find(({ name }) => name === line.test), ...line })
      )
        failedUnits.add(unitIndex);
      if (line.kind !== 'end' || !cases?.recordEnd(line) || options.withoutLines) return writeTestLine(line);
      deferredEnd = line;
      writeTestLine({ ...line, kind: 'ended' });
    },
    onAnswer: () => sendHeartbeat(environment),
    submission: async (instance) => {
      send({ kind: 'loading', unit: unitIndex });
      try {
        return await importLearnerModule(urlOfInstance(unit.submission, instance));
      } finally {
        send({ kind: 'loaded', unit: unitIndex });
      }
    },
    ...loadersOf({ references: job.references, own: unit.own }, importModule, importLearnerModule),
    ...hosts,
    ...(cases && { cases, needsOnlyVerdict: (test) => cases.needsOnlyVerdict(test) }),
    ...(sharing && { sharing, onLoaded: () => sharing.onLoaded() }),
    options,
  };
  return binding;
}

async function reportFaultyLines(
  { unitIndex, environment }: UnitContext,
  unit: JobUnit,
  binding: SuiteBinding,
  cases: RunningCaseLog,
): Promise<void> {
  const { send, sandboxes } = environment;
  // Imported lazily, so that passing runs don't load the parser.
  const { searchLines } = await import('./line-search.ts');
  await searchLines({
    binding,
    environment,
    cases,
    steps: unit.steps,
    url: unit.submission,
    openSandbox: sandboxes && ((code) => sandboxes.forInstrumented(unit, code, () => sendHeartbeat(environment))),
    onFindings: (test, findings) => send({ kind: 'located', unit: unitIndex, test, findings: shortenTexts(findings) }),
  });
}
