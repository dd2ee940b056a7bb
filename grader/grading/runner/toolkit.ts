import { join } from 'node:path';

/** Paths of the compiled grader's entry points. */
export interface Toolkit {
  /** The child process that runs test suites. */
  readonly child: string;
  /** The module that binds suites to submissions in the suite process. */
  readonly binding: string;
  /** Replaces both `child` and `binding` for `grade debug`. It uses no threads. */
  readonly debug: string;
  /** The process that compiles untrusted submissions. */
  readonly compiler: string;
  /** The isolated process that executes an untrusted submission. */
  readonly host: string;
  /** One node of a cluster of real processes. */
  readonly node: string;
  /** The thread that diagnoses failures. */
  readonly diagnosis: string;
  /** `#harness`, which submissions import. */
  readonly harness: string;
  /** `#harness/suite`, which suites import. */
  readonly suite: string;
}

export function toolkitIn(bundle: string): Toolkit {
  return {
    child: join(bundle, 'child.js'),
    binding: join(bundle, 'binding.js'),
    debug: join(bundle, 'debug.js'),
    compiler: join(bundle, 'compiler.js'),
    host: join(bundle, 'host.mjs'),
    node: join(bundle, 'node.js'),
    diagnosis: join(bundle, 'diagnosis.js'),
    harness: join(bundle, 'harness.js'),
    suite: join(bundle, 'suite.js'),
  };
}
