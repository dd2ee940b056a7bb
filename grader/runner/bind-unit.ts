import { readFileSync } from 'node:fs';
import type { TestLine } from '../harness/suite/outcome.ts';
import { ChildCodeHost, type ChildCodeHostOptions } from '../isolate/child-code-host.ts';
import { urlOfInstance, type SuiteBinding } from '../harness/suite/binding.ts';
import { referencesFor } from '../harness/suite/realm-code-host.ts';
import { shortenTexts } from '../harness/suite/shorten-texts.ts';
import type { HostedCode, Script } from '../isolate/protocol.ts';
import { caseLogsFor, TABLE_SUITE, type CaseLogs } from './case-logs.ts';
import type { CompiledScript } from './compile/compile-script.ts';
import { importCompiled, loadersOf } from './compile/import-compiled.ts';
import { asFuzzWorker } from './fuzz-worker.ts';
import { suiteFile, type Isolation, type Job, type JobUnit } from './job.ts';
import { earlyCheckSettings } from './partly-written.ts';
import { writeLine } from './write-line.ts';
import '../protocols/index.ts';
import { nameOfTest } from '../results/test-title.ts';

/** Registers a test with the test runner. */
export type RegisterTest = SuiteBinding['register'];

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
function sendHeartbeat(): void {
  if (isHeartbeatDue()) writeLine({ kind: 'heartbeat' });
}

/** With `untilFailure`: the indexes of submissions that have failed a test, whose remaining tests are skipped. */
const failedUnits = new Set<number>();

/**
 * Connects a suite to its submission and to the parent's message channel. A unit is one submission with its task's
 * suites. Its `part` names the node module that the task implements, and `own` holds the learner's earlier solutions.
 */
export function bindUnit(job: Job, unitIndex: number, suiteName: string, register: RegisterTest): SuiteBinding {
  const unit = job.units[unitIndex];
  if (!unit) throw new Error(`The job has no unit ${unitIndex}.`);
  const suite = unit.suites.find(({ name }) => name === suiteName) ?? { name: suiteName, tests: [] };

  const hosts =
    job.isolation &&
    hostsFor(unit, job, job.isolation, (kind) =>
      kind === 'heartbeat' ? sendHeartbeat() : writeLine({ kind, unit: unitIndex }),
    );
  const logs = caseLogsFor(job, unit);
  const writeTestLine = (line: TestLine): void => {
    // An author needs the whole stack trace of a faulty suite.
    const isSuiteError = 'verdict' in line && line.verdict === 'grader-error';
    writeLine({ kind: 'test', unit: unitIndex, suite: suiteName, line: isSuiteError ? line : shortenTexts(line) });
  };
  let pendingTests = suite.tests.length;
  /** The parent stops this process at the last `end` line, so that line waits for the search for the faulty lines. */
  let deferredEnd: TestLine | undefined;
  const runTest = async (body: () => Promise<void>): Promise<void> => {
    if (failedUnits.has(unitIndex)) return;
    // The verdict is reported through `emit`, so the rejection can be ignored.
    await body().catch(() => undefined);
    if (!deferredEnd || !logs) return;
    // A failure is still useful without its lines.
    await reportFaultyLines(job, unit, binding, logs).catch(() => undefined);
    writeTestLine(deferredEnd);
  };
  const binding: SuiteBinding = {
    task: unit.task,
    part: unit.part,
    exports: unit.exports,
    messagesMax: unit.messagesMax,
    submissionFile: unit.submissionFile,
    register: (test, body, warmUp) => {
      writeLine({ kind: 'registered', unit: unitIndex, suite: suiteName, test });
      if (suite.tests.includes(test)) register(test, () => runTest(body), warmUp);
      else logs?.noteSkippedTest(suiteName, body);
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
      if (job.options.untilFailure && line.kind === 'end' && line.verdict !== 'pass') failedUnits.add(unitIndex);
      const isLast = line.kind === 'end' && --pendingTests === 0 && suite === unit.suites.at(-1);
      if (!isLast || !logs?.hasFailure || job.options.withoutLines) return writeTestLine(line);
      deferredEnd = line;
      writeTestLine({ ...line, kind: 'ended' });
    },
    onAnswer: sendHeartbeat,
    submission: async (instance) => {
      writeLine({ kind: 'loading', unit: unitIndex });
      try {
        return await importCompiled(urlOfInstance(unit.submission, instance));
      } finally {
        writeLine({ kind: 'loaded', unit: unitIndex });
      }
    },
    ...loadersOf({ references: job.references, own: unit.own }),
    ...hosts,
    ...earlyCheckSettings(unit, suiteName),
    ...(logs && { cases: logs.forSuite(suiteName) }),
    options: { ...job.options, ...(unit.withoutCauses && { withoutCauses: true }) },
  };
  const { search } = job.options;
  return search ? asFuzzWorker(binding, search, unitIndex, unit.submission) : binding;
}

async function reportFaultyLines(job: Job, unit: JobUnit, binding: SuiteBinding, logs: CaseLogs): Promise<void> {
  const { isolation, references, units } = job;
  // Imported lazily, so that passing runs don't load the parser.
  const { searchLines } = await import('./line-search.ts');
  const withProbes = (code: string): HostedCode => {
    const original = readSubmissionCode(unit, references);
    return { ...original, submission: { ...original.submission, code }, hasProbes: true };
  };
  await searchLines({
    binding,
    logs: await logs.complete(suiteFile(job.folder, units.indexOf(unit), TABLE_SUITE)),
    url: unit.submission,
    openSandbox:
      isolation && ((code) => new ChildCodeHost({ ...isolation, code: withProbes(code), onStatus: sendHeartbeat })),
    onFindings: (test, findings) =>
      writeLine({ kind: 'located', unit: units.indexOf(unit), test, findings: shortenTexts(findings) }),
  });
}

/**
 * The isolated processes (hosts) that execute the submission, the reference solution, and the mix of both
 * that locates a faulty function (`onTrial`). They are separate so that code that escapes its compartment during
 * grading can't read the solution. Each starts on demand.
 */
type UnitHosts = Readonly<
  Record<'submissionHost', ChildCodeHost> & Partial<Record<'reference' | 'onTrial', ChildCodeHost>>
>;

let currentHosts: { readonly unit: JobUnit; readonly hosts: UnitHosts } | undefined;

/** Returns the hosts that all suites of a unit share, closing those of the previous unit. */
function hostsFor(
  unit: JobUnit,
  { references }: Job,
  { host, limits }: Isolation,
  notify: ChildCodeHostOptions['onStatus'],
): UnitHosts {
  if (currentHosts?.unit === unit) return currentHosts.hosts;
  for (const one of Object.values(currentHosts?.hosts ?? {})) one.close();
  const [submitted, reference] = [readSubmissionCode(unit, references), readReference(unit, references)];
  // Auxiliary hosts forward only heartbeats: their loading must not be attributed to the submission.
  const createAuxiliaryHost = (hosted: HostedCode): ChildCodeHost =>
    new ChildCodeHost({
      host,
      limits,
      code: hosted,
      onStatus: (event) => (event === 'heartbeat' ? notify(event) : undefined),
    });
  const hosts = {
    submissionHost: new ChildCodeHost({ host, limits, code: submitted, onStatus: notify }),
    ...(reference && {
      reference: createAuxiliaryHost(reference),
      onTrial: createAuxiliaryHost({
        ...submitted,
        references: { ...submitted.references, [unit.task]: reference.submission.code },
        isOnTrial: true,
      }),
    }),
  };
  currentHosts = { unit, hosts };
  return hosts;
}

/** Packages the task's reference as a submission; undefined if there is none. */
function readReference({ own: _own, ...unit }: JobUnit, references: Job['references']): HostedCode | undefined {
  const url = references[unit.task];
  return url === undefined
    ? undefined
    : withDependencies(
        { file: unit.submissionFile, code: readFileSync(new URL(url), 'utf8'), map: '{}' },
        { ...unit, own: {} },
        references,
      );
}

/** Reads all the code that a host needs, because the host process can't read files. */
function readSubmissionCode(unit: JobUnit, references: Job['references']): HostedCode {
  return withDependencies(readScript(unit.submissionFile, unit.submission), unit, references);
}

function readScript(file: string, url: string): Script {
  return { file, ...(JSON.parse(readFileSync(new URL(url), 'utf8')) as CompiledScript) };
}

function withDependencies(
  submission: Script,
  { task, part, exports, own }: JobUnit,
  references: Job['references'],
): HostedCode {
  return {
    task,
    part,
    exports,
    submission,
    own: Object.fromEntries(Object.entries(own).map(([folder, { file, url }]) => [folder, readScript(file, url)])),
    references: Object.fromEntries(
      referencesFor(part, Object.keys(own)).flatMap((folder) => {
        const url = references[folder];
        return url === undefined ? [] : [[folder, readFileSync(new URL(url), 'utf8')]];
      }),
    ),
  };
}
