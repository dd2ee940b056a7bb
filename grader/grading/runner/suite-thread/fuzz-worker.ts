import {
  urlOfInstance,
  type FuzzSearch,
  type SuiteBinding,
  type SuiteOptions,
} from '../../../harness/suite/binding.ts';
import { FUZZ_TEST } from '../../results/fuzz-test.ts';
import { importCompiled } from '../compile/import-compiled.ts';
import type { LineCoverage } from './line-coverage.ts';

/** Makes a suite's process check its share of a search's seeds, and report each seed and the code's coverage. */
export function asFuzzWorker(binding: SuiteBinding, search: FuzzSearch, unitIndex: number, url: string): SuiteBinding {
  let coverage: LineCoverage | undefined;
  const reportCoverage = (): void => {
    const unreached = coverage?.takeChange();
    if (unreached) binding.emit({ kind: 'coverage', test: FUZZ_TEST.name, unreached });
  };
  return {
    ...binding,
    submission: async (instance) => {
      // Imported lazily, so that ordinary runs don't load the parser.
      coverage ??= new (await import('./line-coverage.ts')).LineCoverage(url);
      return coverage.track(await importCompiled(urlOfInstance(coverage.url, instance)));
    },
    onDiscardedSeed: (seed) => binding.emit({ kind: 'discarded', test: FUZZ_TEST.name, seed }),
    *fuzzSeeds() {
      for (const seed of seedsOf(binding.options, search, unitIndex % search.workers)) {
        // Sent first, because the case may hang or kill the process.
        binding.emit({ kind: 'case', test: FUZZ_TEST.name, seed });
        yield seed;
        reportCoverage();
      }
    },
  };
}

function* seedsOf(
  { firstSeed, seeds }: SuiteOptions,
  { workers, savedSeeds }: FuzzSearch,
  worker: number,
): Generator<number> {
  // Every worker checks these, so that a new failure can't overtake a known one.
  yield* savedSeeds;
  for (let i = worker; i < (seeds ?? Infinity); i += workers) yield (firstSeed + i) % 2 ** 32;
}
