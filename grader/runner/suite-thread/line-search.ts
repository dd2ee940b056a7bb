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
  readonly logs: readonly CaseLog[];
  /** The URL of the compiled submission. */
  readonly url: string;
  /** In isolated grading, starts a sandbox for the instrumented code. */
  readonly openSandbox: ((code: string) => Sandbox) | undefined;
  readonly onFindings: (test: string, findings: LineFindings) => void;
}

/** Instruments a submission and reports the faulty lines of each log's simplest failure. */
export async function searchLines({
  binding,
  environment,
  logs,
  url,
  openSandbox,
  onFindings,
}: LineSearch): Promise<void> {
  const text = environment.readModule(url);
  if (text.length > COMPILED_LENGTH_MAX) return;
  const tests = logs.map(({ failedTests }) => simplestFailure(binding.task, failedTests));
  const observed = new Map<string, LineFindings>();
  // Only type errors need these findings, and isolated grading reports none.
  for (const test of openSandbox ? [] : tests) {
    const findings = test && (await observeLines(test, { binding, environment, url }));
    if (!findings) continue;
    observed.set(test.name, findings);
    onFindings(test.name, findings);
  }
  if (!isComparableWithReference(binding.part)) return;
  const { code, probes, source } = openSandbox
    ? insertProbes(JSON.parse(text) as CompiledScript, 'script')
    : insertProbes(withInlineSourceMap(text), 'module');
  const sandbox = openSandbox?.(code);
  const load: SuiteBinding['submission'] = () => {
    const instrumented = `${url}.probed.mjs`;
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
    for (const [i, cases] of logs.entries()) {
      const test = tests[i];
      const findings = test && (await locateLines(test, cases, submission));
      if (findings) onFindings(test.name, { ...observed.get(test.name), ...findings });
    }
  } finally {
    setStepObserver(undefined);
    sandbox?.close();
  }
}
