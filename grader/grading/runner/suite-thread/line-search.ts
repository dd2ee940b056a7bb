import { connectRecorder } from '../../../explain/recorder/path-recorder.ts';
import { setStepObserver } from '../../../harness/cluster/step-observer.ts';
import { InvariantError } from '../../../harness/kernel/invariant.ts';
import { simplestFailure, type CaseLog } from '../../../explain/counterexamples.ts';
import { observeFailure } from '../../../explain/observe-failure.ts';
import type { SuiteBinding } from '../../../harness/suite/binding.ts';
import { MonitoredCodeHost } from '../../../harness/suite/monitored-code-host.ts';
import type { LineFindings } from '../../../explain/findings.ts';
import { RealmCodeHost } from '../../../harness/suite/realm-code-host.ts';
import { HostTerminated } from '../../../harness/suite/test-failure.ts';
import { isComparableWithReference } from '../../../protocols/index.ts';
import type { TaskStep } from '../../results/model.ts';
import type { CompiledScript } from '../compile/compile-script.ts';
import { digestOfExports } from '../compile/digest-of-exports.ts';
import { insertPathHooks } from '../compile/insert-path-hooks.ts';
import { withInlineSourceMap } from '../compile/source-map.ts';
import type { Sandbox, SuiteEnvironment } from './suite-environment.ts';

/** Compiled files above this length, source map included, are not searched. The longest reference has a tenth of it. */
const COMPILED_LENGTH_MAX = 512 * 1024;

export interface LineSearch {
  readonly binding: SuiteBinding;
  readonly environment: SuiteEnvironment;
  readonly cases: CaseLog;
  readonly steps: readonly TaskStep[] | undefined;
  /** The URL of the compiled submission. */
  readonly url: string;
  /** In isolated grading, starts a sandbox for the instrumented code. */
  readonly openSandbox: ((code: string) => Sandbox) | undefined;
  readonly onFindings: (test: string, findings: LineFindings) => void;
}

/** Reports what the submission did in the log's simplest failure. */
export async function searchLines(search: LineSearch): Promise<void> {
  const { binding, environment, cases, steps, url, openSandbox, onFindings } = search;
  const { task, part, exports, submissionFile: file, options, isReference } = binding;
  const text = environment.readModule(url);
  const simplest = simplestFailure(task, cases.failedTests);
  if (!simplest || text.length > COMPILED_LENGTH_MAX) return;
  const compiled = openSandbox ? (JSON.parse(text) as CompiledScript) : withInlineSourceMap(text);
  const form = openSandbox ? 'script' : 'module';

  const functions = openSandbox ? undefined : steps?.[(simplest.step ?? 0) - 1]?.functions;
  const digest = functions && { stepDigest: digestOfExports(compiled.code, functions) };
  if (digest) onFindings(simplest.name, digest);
  const showsPaths = !isReference && !options.withoutPaths;
  const { code, ...outline } = insertPathHooks(compiled, form);
  await withInstrumented(search, code, async (host) => {
    // A replay may show any of its failures.
    for (const test of options.tell && showsPaths ? cases.failedTests : [simplest]) {
      if (test.failure.isScript) continue;
      const marksFault = test === simplest && !test.isExplained;
      const observation = { marksFault, hasCauses: isComparableWithReference(part), requested: options.pathAt };
      const observed = await host.withOutput(() =>
        observeFailure(test, { host, file, exports, ...outline }, observation),
      );
      const { path, ...findings } = { ...observed, ...(test === simplest && digest) };
      if (observed) onFindings(test.name, { ...findings, ...(showsPaths && path && { path }) });
    }
  }).catch((error: unknown) => {
    if (!(error instanceof HostTerminated)) throw new InvariantError(`Recording failed: ${(error as Error).stack}`);
  });
}

/** Loads an instrumented copy of the submission in a host of its own, for the duration of `use`. */
async function withInstrumented<T>(
  { binding, environment, cases, url, openSandbox }: LineSearch,
  code: string,
  use: (host: MonitoredCodeHost) => Promise<T>,
): Promise<T> {
  const submission: SuiteBinding['submission'] = () => {
    // Two logs may be searched at once, in separate processes.
    const instrumented = `${url}${cases.isPartial ? '.partial' : ''}.instrumented.mjs`;
    environment.writeModule(instrumented, code);
    return environment.importModule(instrumented);
  };
  const sandbox = openSandbox?.(code);
  try {
    return await use(
      new MonitoredCodeHost(sandbox ?? new RealmCodeHost({ ...binding, submission, connectRecorder }), () =>
        binding.onAnswer?.(),
      ),
    );
  } finally {
    setStepObserver(undefined);
    sandbox?.close();
  }
}
