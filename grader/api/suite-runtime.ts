// In a running suite, this one module serves both `#harness/suite` and `#harness/unstable`.

export * from './suite.ts';
export * from './unstable.ts';
