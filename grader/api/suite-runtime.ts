// What `#harness/suite` resolves to in a running suite. The runner binds it, and its generated suites use the other verbs.

export * from './suite.ts';
export { bindSuite, fuzz, played } from './bind-suite.ts';
