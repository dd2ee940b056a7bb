import type { TestLine, UnreachedCode } from '../../harness/suite/outcome.ts';
import { FUZZ_TEST, type FuzzProgress } from '../results/fuzz-test.ts';
import type { RunResult, Task } from '../results/model.ts';
import { run, type RunRequest } from './node-runner.ts';

export interface FuzzRequest extends Pick<RunRequest, 'root' | 'toolkit' | 'limits' | 'signal'> {
  /** A task that has the fuzz test. */
  readonly task: Task;
  readonly workers: number;
  readonly firstSeed: number;
  /** The number of new cases. If null, the search has no such limit. */
  readonly seeds: number | null;
  /** The seeds of earlier failures, which are checked first. */
  readonly savedSeeds: readonly number[];
  /** Once this is true, the search ends when every worker has passed one more new case, so a hang is still reported. */
  readonly isTimeUp?: () => boolean;
  readonly onProgress?: (progress: FuzzProgress) => void;
}

export interface FuzzOutcome extends FuzzProgress {
  /** The result of the worker that failed, or else of the first one. A failure in it is not shrunk. */
  readonly result: RunResult;
  readonly failingSeed: number | undefined;
  /** The seeds of the cases that the reference fails too, in ascending order. */
  readonly discardedSeeds: readonly number[];
  /** The submission's lines with code that no passing case ran, in ascending order. */
  readonly unreachedLines: readonly number[];
}

interface Worker {
  /** The seed that is being checked. */
  seed?: number;
  isDiscarded?: boolean;
  /** The cases that have ended without a failure, the saved ones first. */
  checkedCount: number;
  readonly passed: { cases: number; savedCases: number };
  isDone?: boolean;
  unreached?: readonly UnreachedCode[];
}

/** Checks generated cases in parallel processes, until one fails. */
export async function searchForFailure(request: FuzzRequest): Promise<FuzzOutcome> {
  const { task, workers: count, firstSeed, seeds, savedSeeds, signal, isTimeUp, onProgress, ...environment } = request;
  // Separate objects, because a message's task identifies its worker.
  const tasks = Array.from({ length: count }, () => ({ ...task }));
  const workers = tasks.map((): Worker => ({ checkedCount: 0, passed: { cases: 0, savedCases: 0 } }));
  const discardedSeeds = new Set<number>();
  const progress = (): FuzzProgress => ({
    cases: workers.reduce((sum, { passed }) => sum + passed.cases, 0),
    savedCases: Math.max(...workers.map(({ passed }) => passed.savedCases)),
  });
  const stop = new AbortController();
  const { interrupted: _, ...all } = await run({
    ...environment,
    tasks,
    children: count,
    options: { firstSeed, seeds, untilFailure: true, search: { workers: count, savedSeeds } },
    wanted: (name) => name === FUZZ_TEST.name,
    signal: AbortSignal.any([stop.signal, ...(signal ? [signal] : [])]),
    onAbnormalExit: () => stop.abort(),
    onTest: (one, line) => {
      const worker = workers[tasks.indexOf(one)] as Worker;
      record(worker, line, savedSeeds.length);
      if (line.kind === 'discarded') discardedSeeds.add(line.seed);
      if (line.kind !== 'case' && line.kind !== 'end') return;
      onProgress?.(progress());
      worker.isDone = line.kind === 'end' || (worker.checkedCount > savedSeeds.length && isTimeUp?.() === true);
      if ((line.kind === 'end' && line.verdict !== 'pass') || workers.every(({ isDone }) => isDone)) stop.abort();
    },
  });
  const failed = all.tasks.findIndex(({ tests }) => tests.some(({ failure }) => failure));
  return {
    ...progress(),
    result: { ...all, tasks: all.tasks.filter((_task, i) => i === Math.max(0, failed)) },
    failingSeed: workers[failed]?.seed,
    discardedSeeds: [...discardedSeeds].sort((a, b) => a - b),
    unreachedLines: unreachedByAll(workers),
  };
}

function record(worker: Worker, line: TestLine, savedCount: number): void {
  const endsCase = line.kind === 'case' || (line.kind === 'end' && line.verdict === 'pass');
  if (endsCase && worker.seed !== undefined) {
    if (!worker.isDiscarded) worker.passed[worker.checkedCount < savedCount ? 'savedCases' : 'cases']++;
    worker.checkedCount++;
    worker.isDiscarded = false;
  }
  if (line.kind === 'case') worker.seed = line.seed;
  if (line.kind === 'discarded') worker.isDiscarded = true;
  if (line.kind === 'coverage') worker.unreached = line.unreached;
}

function unreachedByAll(workers: readonly Worker[]): readonly number[] {
  const [first = [], ...others] = workers.flatMap(({ unreached }) => (unreached ? [unreached] : []));
  const common = first.filter(({ id }) => others.every((unreached) => unreached.some((code) => code.id === id)));
  return [...new Set(common.map(({ line }) => line))].sort((a, b) => a - b);
}
