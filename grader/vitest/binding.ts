// The entry point of the compiled grader for Vitest: `plugin.ts` calls the first function, and its modules the second.
export { generateTestModule } from './test-module.ts';
export { bindSuiteFile } from './suite-file.ts';
