import type { CodeHost } from '../../cluster/code-host.ts';
import { hasFailed, type Run } from '../../cluster/simulation.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { Measurement } from '../outcome.ts';
import { TestFailure } from '../test-failure.ts';

/**
 * A row of a task's scorecard. A lower figure is better.
 *
 * Add the measuring call to the task's last test. It runs only if that test and the earlier ones of its suite have
 * passed. The figure is the mean over seeds 1 to `seeds`, whatever the command line says, or a dash if a run fails. A
 * difference below 15% is reported as "similar", so take enough samples.
 *
 * Task 15 has its own kind of scorecard, and can't take `measures`.
 */
export interface Measure {
  readonly label: string;
  /** `ms` of simulated time. Absent for a count. */
  readonly unit?: 'ms';
  /** Returns a run's figure, or undefined if the run has none. */
  readonly of: (events: readonly TraceEvent[]) => number | undefined;
}

export interface MeasuredRuns {
  readonly measures: readonly Measure[];
  readonly seeds: number;
  readonly simulate: (host: CodeHost, seed: number) => Promise<Run>;
}

/** Averages each measure over the seeds from 1. Fixed seeds make the figures of two gradings comparable. */
export async function takeMeasurements(
  runs: MeasuredRuns,
  submission: CodeHost,
  reference: CodeHost | undefined,
): Promise<readonly Measurement[]> {
  const own = await tracesOf(runs, submission);
  const references = reference ? await tracesOf(runs, reference) : [];
  return runs.measures.map(({ label, unit, of }) => ({
    label,
    ...(unit && { unit }),
    value: meanOf(own.map(of)),
    reference: meanOf(references.map(of)),
  }));
}

/** Returns no traces if any run fails. */
async function tracesOf({ seeds, simulate }: MeasuredRuns, host: CodeHost): Promise<(readonly TraceEvent[])[]> {
  try {
    if (await host.load(0)) return [];
    const runs = await Promise.all(Array.from({ length: seeds }, (_, i) => simulate(host, i + 1)));
    return runs.some(hasFailed) ? [] : runs.map(({ trace }) => trace.events);
  } catch (thrown) {
    // Isolated code has exceeded a limit of its process.
    if (thrown instanceof TestFailure) return [];
    throw thrown;
  }
}

function meanOf(figures: readonly (number | undefined)[]): number | null {
  const mean = figures.reduce<number>((sum, figure) => sum + (figure ?? NaN), 0) / figures.length;
  return Number.isFinite(mean) ? Math.round(100 * mean) / 100 : null;
}
