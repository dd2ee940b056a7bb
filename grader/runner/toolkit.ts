import { join } from 'node:path';

/** Where the compiled grader lies: what the child runs, and what suites and submissions import. */
export interface Toolkit {
  /** Entry of the child process. */
  readonly child: string;
  /** Module that ties suites to submissions inside the child. */
  readonly worker: string;
  /** Both in one for a process that somebody debugs: without threads, and without vitest's runner. */
  readonly debug: string;
  /** Entry of the process that compiles submissions which nobody trusts. */
  readonly compiler: string;
  /** Entry of the process that holds a submission apart from the suites. */
  readonly host: string;
  /** Entry of a process that is one node of a cluster of real processes. */
  readonly node: string;
  /** Thread in which failures are diagnosed. */
  readonly diagnosis: string;
  /** The harness as submissions import it. */
  readonly harness: string;
  /** The harness as suites import it; exports `bindSuite` and its verbs. */
  readonly suite: string;
}

export function toolkitIn(bundle: string): Toolkit {
  return {
    child: join(bundle, 'child.js'),
    worker: join(bundle, 'worker.js'),
    debug: join(bundle, 'debug.js'),
    compiler: join(bundle, 'compiler.js'),
    host: join(bundle, 'host.mjs'),
    node: join(bundle, 'node.js'),
    diagnosis: join(bundle, 'diagnosis.js'),
    harness: join(bundle, 'harness.js'),
    suite: join(bundle, 'suite.js'),
  };
}
