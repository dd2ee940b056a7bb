import { setStepObserver } from '../../harness/cluster/step-observer.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import { simplestFailure } from '../../harness/localize/counterexamples.ts';
import type { CaseLog } from '../../harness/localize/lines/case-log.ts';
import { locateLines, type InstrumentedSubmission } from '../../harness/localize/lines/locate-lines.ts';
import { isComparableWithReference } from '../../protocols/index.ts';
import { MonitoredCodeHost } from '../../harness/suite/monitored-code-host.ts';
import type { LineFindings } from '../../harness/suite/outcome.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import type { CompiledScript } from '../compile/compile-script.ts';
import { insertProbes } from '../compile/insert-probes.ts';
import { withInlineSourceMap } from '../compile/source-map.ts';
import { observeLines } from './observe-lines.ts';
import type { Sandbox, SuiteEnvironment } from './suite-environment.ts';

/** Compiled files above this length, source map included, are not searched. The longest reference has a tenth of it. */
const COMPILED_LENGTH_MAX = 512 * 1024;

export interface LineSearch {
  readonly binding: SuiteBinding;
  readonly environment: SuiteEnvironment;
  readonly cases: CaseLog;
  /** The URL of the compiled submission. */
  readonly url: string;
  /** In isolated grading, starts a sandbox for the instrumented code. */
  readonly openSandbox: ((code: string) => Sandbox) | undefined;
  readonly onFindings: (test: string, findings: LineFindings) => void;
}

/** Instruments a submission and reports the faulty lines of the log's simplest failure. */
export async function searchLines({
  binding,
  environment,
  cases,
  url,
  openSandbox,
  onFindings,
}: LineSearch): Promise<void> {
  const text = environment.readModule(url);
  const test = simplestFailure(binding.task, cases.failedTests);
  if (!test || text.length > COMPILED_LENGTH_MAX) return;
  // Two logs may be searched at once, in separate processes.
  const stem = cases.isPartial ? `${url}.partial` : url;
  // Only type errors need these findings, and isolated grading reports none.
  const observed = openSandbox ? undefined : await observeLines(test, { binding, environment, text, stem });
  if (observed) onFindings(test.name, observed);
  if (!isComparableWithReference(binding.part)) return;
  const { code, probes, source } = openSandbox
    ? insertProbes(JSON.parse(text) as CompiledScript, 'script')
    : insertProbes(withInlineSourceMap(text), 'module');
  const sandbox = openSandbox?.(code);
  const load: SuiteBinding['submission'] = () => {
    const instrumented = `${stem}.probed.mjs`;
    environment.writeModule(instrumented, code);
    return environment.importModule(instrumented);
  };
  const host = sandbox ?? new RealmCodeHost({ ...binding, submission: load, hasProbes: true });
  const submission: InstrumentedSubmission = {
    host: new MonitoredCodeHost(host, () => binding.onAnswer?.()),
    probes,
    file: binding.submissionFile,
    source,
    exports: binding.exports,
  };
  try {
    const findings = await locateLines(test, cases, submission);
    if (findings) onFindings(test.name, { ...observed, ...findings });
  } finally {
    setStepObserver(undefined);
    sandbox?.close();
  }
}
