import type { Scenario } from '../cluster/scenario.ts';

/** The configuration of a run, as plain data. Together with a schedule, it is enough to replay the run. */
export interface RunSetup extends Partial<
  Pick<Scenario, 'servers' | 'clients' | 'adversaries' | 'clockRates' | 'start'>
> {
  readonly seed?: number;
  /** Names of the checkers to run. */
  readonly checkers?: readonly string[];
  /**
   * If set, disk writes and state machine work complete instantly. The listed timers are exempt and fire as separate
   * steps.
   */
  readonly atOnce?: { readonly timers: readonly string[] };
}
