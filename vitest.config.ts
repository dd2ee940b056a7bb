import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { SIMULATION_FLAGS } from './grader/base/system/v8-flags.ts';
import { LongestFirstSequencer } from './grader/testing/longest-first.ts';
import { isFullRun } from './grader/testing/sample.ts';
import { SlowestFilesReporter } from './grader/testing/slowest-files.ts';
import { HIDDEN_SUITES, hiddenSuitesPlugin } from './grader/apps/vitest/plugin.ts';

const SLOW_TESTS = 'grader/**/*.slow.test.ts';
const SHIPPED_TASKS = 'grader/tools/shipped-tasks.slow.test.ts';

/** A tier of the grader's own tests. It starts when the tiers with a lower `groupOrder` have finished. */
function tier(
  name: string,
  include: string,
  exclude: readonly string[] = [],
  groupOrder = 0,
): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: {
      name,
      include: [include],
      exclude: [...exclude],
      sequence: { groupOrder },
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

const fast = tier('fast', 'grader/**/*.test.ts', [SLOW_TESTS]);
// With every mutant, the check of the tasks keeps all cores busy. Beside it, the tests of pages would time out.
const slow = isFullRun
  ? [tier('slow', SLOW_TESTS, [SHIPPED_TASKS]), tier('shipped-tasks', SHIPPED_TASKS, [], 1)]
  : [tier('slow', SLOW_TESTS)];
/** The hidden suites, on the learner's files. `npm test` leaves them out. */
const tasks: TestProjectInlineConfiguration = {
  extends: true,
  plugins: [hiddenSuitesPlugin()],
  test: { name: 'tasks', include: [HIDDEN_SUITES] },
};

export default defineConfig(({ mode }) => ({
  test: {
    projects: mode === 'slow' ? slow : [fast, tasks],
    ...(mode === 'slow' && { reporters: ['default', new SlowestFilesReporter()] }),
    sequence: { sequencer: LongestFirstSequencer },
    maxWorkers: '100%',
    // Concurrent tests start their own processes, so two are enough to keep the cores busy.
    maxConcurrency: 2,
    // No test measures time: these limits only end a test that hangs.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
}));
