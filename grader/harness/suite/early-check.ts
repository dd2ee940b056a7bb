import type { SuiteBinding } from './binding.ts';
import type { CodeHost } from '../cluster/code-host.ts';
import type { EarlyCheck, Failure } from './outcome.ts';
import type { Row } from './row.ts';
import { StandInCodeHost } from './stand-in-code-host.ts';

/** Silently runs the current test with another binding and host. Returns its failure, if any. */
export type Rerun = (binding: SuiteBinding, host: CodeHost) => Promise<Failure | undefined>;

/**
 * Gives feedback on a partly written file. Most tests stop at a stub, so they are rerun with the reference in place of
 * the stubs. Two correct designs need not fit together, so the outcome never affects a verdict.
 */
export class EarlyChecker {
  readonly #binding: SuiteBinding;
  readonly #checked = new Set<string>();
  #isStopped = false;

  constructor(binding: SuiteBinding) {
    this.#binding = binding;
  }

  /** Whether a rerun can add anything to a test that passed, or ended with `failure`. */
  isUseful(failure: Failure | undefined): boolean {
    const { partlyWritten, options } = this.#binding;
    if (!partlyWritten || partlyWritten.isSlow || this.#isStopped || options.untilFailure || options.withoutCauses)
      return false;
    // A passing test is rerun only to learn which functions it covers.
    return failure ? failure.finding === 'NOT-WRITTEN' : partlyWritten.written.some((name) => !this.#checked.has(name));
  }

  /** Credits the written functions that a passing table calls, which needs no rerun. */
  recordPassedTable(test: string, rows: readonly Row[]): void {
    const written = this.#binding.partlyWritten?.written;
    if (!written) return;
    for (const { call } of rows.flatMap(({ calls }) => calls)) this.#checked.add(call);
    const checked = written.filter((name) => this.#checked.has(name));
    this.#binding.emit({ kind: 'early', test, check: { written, checked } });
  }

  async check(trialHost: CodeHost, rerun: Rerun, original: Failure | undefined): Promise<EarlyCheck> {
    const { partlyWritten, cases: _cases, ...binding } = this.#binding;
    const { written = [], standIns = [] } = partlyWritten ?? {};
    const host = new StandInCodeHost(
      trialHost,
      binding.exports.filter((name) => !standIns.includes(name)),
    );
    const options = { firstSeed: binding.options.firstSeed, seeds: 1, untilFailure: true } as const;
    const failure = await rerun({ ...binding, options, emit: () => undefined }, host);
    const called = written.filter((name) => host.called.has(name));
    const checked = original && failure ? written.filter((name) => failure.passedCalls?.includes(name)) : called;
    for (const name of checked) this.#checked.add(name);
    if (!failure || failure.finding === 'NOT-WRITTEN') return { written, checked };
    // One warning is enough, and a hang would recur in every test.
    this.#isStopped = true;
    if (!original || called.length === 0) return { written, checked };
    const { summary, during, got, expected } = failure;
    const warning = {
      summary,
      ...(during !== undefined && { during }),
      ...(got !== undefined && { got }),
      ...(expected !== undefined && { expected }),
      functions: called,
      standIns: standIns.filter((name) => host.called.has(name)),
    };
    return { written, checked, warning };
  }
}

/** For a table that stops at a stub, lists the functions that its passing rows call. */
export function passedCallsOf({ finding }: Failure, passed: readonly Row[]): Pick<Failure, 'passedCalls'> {
  if (finding !== 'NOT-WRITTEN' || passed.length === 0) return {};
  return { passedCalls: [...new Set(passed.flatMap(({ calls }) => calls.map(({ call }) => call)))] };
}
