import { ContractError } from '../../cluster/code-error.ts';
import type { CodeHost } from '../../cluster/code-host.ts';
import { CHECK_OUTPUTS } from '../contract/check-outputs.ts';
import type { Contract } from '../contract/shapes.ts';
import type { FailureFacts } from '../failure-facts.ts';
import { catchFailure, HostTerminated, TestFailure } from '../test-failure.ts';
import type { SuiteRunState } from './suite-run-state.ts';

/*
 * Checks, checkers and supplied code rely on the contract's types, so a malformed output makes them throw, often long
 * after it was made. The test is then repeated with every output checked, which makes it fail at the function that
 * produced the value. Outputs are not checked otherwise: that would be slow, and a harmless deviation would cost points.
 * If the suite threw although all outputs fit, the error remains the grader's.
 */

/** Runs a test's body, and replaces a crash that a malformed output caused with a failure at that output. */
export async function runAndLocateMalformedOutput(state: SuiteRunState, body: () => Promise<void>): Promise<void> {
  const { binding, host, testName, isRerun } = state;
  const before = { record: state.record.copy(), printed: host.printed };
  try {
    await body();
  } catch (thrown) {
    if (!binding.contract || !shouldCheckOutputs(thrown, state)) throw thrown;
    const runChecked = (): Promise<void> =>
      state.withOverrides({ checksOutputs: true }, () => runWithOutputChecks(state.host, binding.contract, body));
    const silentRerun = {
      binding: { ...binding, options: { ...binding.options, untilFailure: true } },
      record: before.record.copy(),
      isRerun: true,
    } as const;
    const checked = await state.withOverrides(silentRerun, () => catchFailure(runChecked)).catch(() => undefined);
    if (!checked || (thrown instanceof TestFailure && !breaksContract(checked.failure))) throw thrown;
    // Starting again discards the transcripts so far.
    if (binding.options.tell && !isRerun) binding.emit({ kind: 'start', test: testName });
    state.record = before.record;
    host.printed = before.printed;
    // Code with hidden state may pass this time.
    throw (await catchFailure(runChecked)) ?? checked;
  }
}

function shouldCheckOutputs(thrown: unknown, { binding, host, caseSeed, needsOnlyVerdict }: SuiteRunState): boolean {
  // In `grade fuzz`, each generated case is checked separately, so the whole search is not repeated.
  if (thrown instanceof HostTerminated || (binding.options.search && caseSeed === undefined)) return false;
  if (!(thrown instanceof TestFailure)) return true;
  const { failure } = thrown;
  const isExplained = breaksContract(failure) || failure.kind === 'load' || host.caveat?.function !== undefined;
  if (isExplained || binding.options.untilFailure || needsOnlyVerdict) return false;
  return failure.finding === 'G-SHAPE' || failure.error?.name === 'TypeError';
}

export function breaksContract({ error }: FailureFacts): boolean {
  return error?.name === ContractError.NAME;
}

/** Checks the outputs of the host's submission while `run` executes. */
export async function runWithOutputChecks<T>(
  host: CodeHost,
  contract: Contract | undefined,
  run: () => Promise<T>,
): Promise<T> {
  await host.callPure(0, { call: CHECK_OUTPUTS, args: [contract], made: [] });
  try {
    return await run();
  } finally {
    await host.callPure(0, { call: CHECK_OUTPUTS, args: [], made: [] });
  }
}
