import { defineConfig } from 'vitest/config';
import { SIMULATION_FLAGS } from './grader/runner/v8-flags.ts';

const E2E = 'grader/**/*.e2e.test.ts';
const SUITES = 'grader/**/*.suites.test.ts';

const firstTier = [
  { name: 'unit', include: ['grader/**/*.test.ts'], exclude: [E2E, SUITES] },
  { name: 'e2e', include: [E2E] },
];
const secondTier = [{ name: 'suites', include: [SUITES] }];

/** Selects the grader's own tests. The hidden suites under `tasks/` only run through `grade`. */
export default defineConfig(({ mode }) => ({
  test: {
    projects: (mode === 'suites' ? secondTier : firstTier).map((test) => ({ extends: true as const, test })),
    maxWorkers: '100%',
    // Test files share a worker, so the harness, TypeScript and Playwright are loaded once per core.
    isolate: false,
    setupFiles: ['grader/testing/setup.ts'],
    unstubEnvs: true,
    execArgv: [...SIMULATION_FLAGS],
    // No test measures time: these limits only end a test that hangs.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 50_000 } },
  },
}));
