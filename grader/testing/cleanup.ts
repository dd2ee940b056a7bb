const cleanups: (() => unknown)[] = [];

/**
 * Runs `cleanup` when the current test file ends. Helpers can't use `afterAll` at module level: test files share their
 * imports, so the hook would only be registered for the first file.
 */
export function onFileFinished(cleanup: () => unknown): void {
  cleanups.push(cleanup);
}

export async function runCleanups(): Promise<void> {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
}
