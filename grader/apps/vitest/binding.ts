// The compiled grader's entry point for Vitest. The plugin generates test modules, and those call `bindSuiteFile`.
export { generateTestModule } from './test-module.ts';
export { bindSuiteFile } from './suite-file.ts';
