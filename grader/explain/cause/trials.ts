import type { Run } from '../../harness/cluster/simulation.ts';
import type { CallAction } from '../../harness/cluster/trial-data.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { StepRecord } from './step-record.ts';
import { TrialCodeHost, type TrialCall, type ExtraHandlerCall, type TrialPlan } from './trial-code-host.ts';

/** The outcome of rerunning a failing simulation or table-test row. */
export interface RerunOutcome {
  /** A key that is equal for equivalent failures. Absent if the rerun passed. */
  readonly failure?: string;
  /** Whether the code threw or exceeded a limit, which makes its last call a suspect. */
  readonly isError?: boolean;
  /** Whether the failure is a safety violation, as opposed to a lack of progress. */
  readonly breaksInvariant?: boolean;
  readonly steps: readonly StepRecord[];
  /** In a row that is checked step by step, the number of the wrong step's last call. */
  readonly checkedCall?: number | undefined;
  /** Present for a cluster run. */
  readonly run?: Run;
}

/** Reruns a failure, using `host` to execute the code under test. */
export type Reproducer = (host: CodeHost) => Promise<RerunOutcome>;

/** The budget of calls and effects for all trials together: about one second. Most failing tests need 100 to 250 ms. */
export const WORK_MAX = 60_000;
/** How many of the latest calls are examined. The faulty call is rarely earlier. */
export const CALLS_MAX = 60;

/** Names of functions that are replaced together; usually just one. */
export type FunctionGroup = readonly string[];

/**
 * The outcome and calls of a trial: a rerun in which the reference solution handles selected calls. `actions` are those
 * of the call selected for recording. An extra handler is a function that the reference lacks.
 */
export interface TrialResult {
  readonly outcome: RerunOutcome;
  readonly calls: readonly TrialCall[];
  readonly actions: readonly CallAction[];
  readonly extraHandlerCalls: readonly ExtraHandlerCall[];
}

/** Runs one trial and reports the work done to `spend`. */
export async function runTrial(
  host: CodeHost,
  reproduce: Reproducer,
  plan: TrialPlan,
  spend: (work: number) => void = () => undefined,
): Promise<TrialResult> {
  const trialHost = new TrialCodeHost(host, plan, spend);
  const outcome = await reproduce(trialHost);
  return {
    outcome,
    calls: trialHost.calls,
    actions: trialHost.actions,
    extraHandlerCalls: trialHost.extraHandlerCalls,
  };
}

class BudgetExceeded extends Error {}

/** Runs trials of one failure on a shared budget. Throws `BudgetExceeded` after `WORK_MAX`. */
export class Trials {
  readonly #host: CodeHost;
  readonly #reproduce: Reproducer;
  readonly #cache = new Map<string, TrialResult>();
  /** The budget used so far. */
  work = 0;
  readonly #spend = (work: number): void => {
    this.work += work;
    if (this.work > WORK_MAX) throw new BudgetExceeded('The search for the faulty function exceeded its budget.');
  };

  constructor(host: CodeHost, reproduce: Reproducer) {
    this.#host = host;
    this.#reproduce = reproduce;
  }

  run(plan: TrialPlan, reproduce = this.#reproduce): Promise<TrialResult> {
    return runTrial(this.#host, reproduce, plan, this.#spend);
  }

  /**
   * Runs a trial with only these groups taken from the submission. Trials are deterministic, so the result is cached.
   */
  async runWithOnly(groups: readonly FunctionGroup[]): Promise<TrialResult> {
    const own = groups.flat();
    const key = own.join(' ');
    const result = this.#cache.get(key) ?? (await this.run({ own }));
    this.#cache.set(key, result);
    return result;
  }

  /** Returns the result of `find`, or undefined if the budget runs out first. */
  async withinBudget<Result>(find: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return await find();
    } catch (error) {
      if (error instanceof BudgetExceeded) return undefined;
      throw error;
    }
  }
}
