import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

const LISTED_FILES = 10;

/** Lists the slowest test files after a run that has more than that many, to show where its time goes. */
export class SlowestFilesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (modules.length <= LISTED_FILES) return;
    const files = modules
      .map((module) => {
        const { collectDuration, duration } = module.diagnostic();
        return { path: relative('.', module.moduleId), seconds: Math.round((collectDuration + duration) / 1000) };
      })
      .sort((a, b) => b.seconds - a.seconds);
    const lines = files.slice(0, LISTED_FILES).map(({ path, seconds }) => `${String(seconds).padStart(6)} s  ${path}`);
    console.log([`The slowest of ${files.length} files:`, ...lines].join('\n'));
  }
}
