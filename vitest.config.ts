import { defineConfig, mergeConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { SIMULATION_FLAGS } from './grader/support/v8-flags.ts';
import { LongestFirstSequencer } from './grader/testing/longest-first.ts';
import { MAIN_PATH_TESTS, SLOW_TESTS } from './grader/testing/tiers.ts';
import { HIDDEN_SUITES, hiddenSuitesPlugin } from './grader/vitest/plugin.ts';
import { isOneTaskSelected } from './grader/testing/task-selection.ts';

const PROOF = 'grader/quality/proof/proof.suites.test.ts';

/** A selection of the grader's own tests. */
function graderTests(
  name: string,
  include: readonly string[],
  exclude: readonly string[] = [],
): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: {
      name,
      include: [...include],
      exclude: [...exclude],
      // Test files share a worker, so the harness, TypeScript and Playwright are loaded once per core.
      isolate: false,
      globalSetup: ['grader/testing/run-folder.ts'],
      setupFiles: ['grader/testing/setup.ts'],
      unstubEnvs: true,
      execArgv: [...SIMULATION_FLAGS],
      expect: { poll: { timeout: 50_000 } },
    },
  };
}

const firstTier = [graderTests('unit', ['grader/**/*.test.ts'], SLOW_TESTS), graderTests('e2e', MAIN_PATH_TESTS)];
const secondTier = [
  graderTests('suites', SLOW_TESTS, [...MAIN_PATH_TESTS, PROOF]),
  // The proof of several tasks keeps every core busy, so it runs last. Beside it, the tests of pages would time out.
  mergeConfig(graderTests('proof', [PROOF]), { test: { sequence: { groupOrder: isOneTaskSelected ? 0 : 1 } } }),
];
/** Slow checks of the quiz's code changes, for `.ci/run all`. */
const evidence = [graderTests('evidence', ['grader/**/*.evidence.ts'])];
/** The hidden suites, on the learner's files. `npm test` leaves them out. */
const tasks: TestProjectInlineConfiguration = {
  extends: true,
  plugins: [hiddenSuitesPlugin()],
  test: { name: 'tasks', include: [HIDDEN_SUITES] },
};

export default defineConfig(({ mode }) => ({
  test: {
    projects: { suites: secondTier, evidence }[mode] ?? [...firstTier, tasks],
    sequence: { sequencer: LongestFirstSequencer },
    maxWorkers: '100%',
    // Concurrent tests start their own processes, so two are enough to keep the cores busy.
    maxConcurrency: 2,
    // No test measures time: these limits only end a test that hangs.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
}));
