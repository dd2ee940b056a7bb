import { bindSuite } from '../../api/bind-suite.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { Failure } from '../../explain/failure.ts';
import type { TestLine, TestVerdict } from '../../harness/suite/outcome.ts';
import { allReferenceParts, referenceStore } from './reference-parts.ts';

/** How one hidden test ended. */
export interface HiddenTestResult {
  readonly verdict: TestVerdict;
  readonly failure: Failure | undefined;
  readonly runs: number;
  readonly events: number;
}

interface BoundTestApi extends ReturnType<typeof bindSuite> {
  /** Runs a body as one hidden test. */
  readonly runTest: (body: () => Promise<void>) => Promise<HiddenTestResult>;
  /** The progress and result records that the tests have emitted. */
  readonly lines: readonly TestLine[];
}

/**
 * Binds the API that hidden tests use to an in-memory solution, by default of task 3. `makeModule` is called once per
 * module instance, so its closure acts as module-level state. `file` is the calling test's path, for stack traces.
 * The verbs' arguments are validated only with `validates`, so that a test may run a row without an expectation.
 */
export function bindTo(
  makeModule: () => LoadedModule,
  file: string,
  { validates = false, ...binding }: Partial<SuiteBinding> & { readonly validates?: boolean } = {},
): BoundTestApi {
  const lines: TestLine[] = [];
  const bodies: (() => Promise<void>)[] = [];
  const loaderFor = (part: unknown) => (): Promise<LoadedModule> => Promise.resolve(part as LoadedModule);
  const api = bindSuite(
    {
      task: 'task-03-commitment',
      part: 'commitment',
      exports: ['quorumMatch', 'nextCommitIndex'],
      submissionFile: file,
      register: (_name, body) => bodies.push(body),
      emit: (line) => lines.push(line),
      // Asynchronous, like a real import.
      submission: () => Promise.resolve().then(makeModule),
      references: {
        'task-01-log-replication': loaderFor(allReferenceParts.leader),
        'task-02-log-matching': loaderFor(allReferenceParts.follower),
        'task-03-commitment': loaderFor(allReferenceParts.commitment),
        'task-04-state-machine': loaderFor(allReferenceParts.machine),
        'task-05-election-restriction': loaderFor(allReferenceParts.election),
        'task-06-live-commitment': loaderFor(allReferenceParts.live),
        'task-07-apply-channel': loaderFor(allReferenceParts.channel),
        'task-08-no-op': loaderFor(allReferenceParts.noop),
        'task-09-snapshots': loaderFor(allReferenceParts.snapshots),
        'task-10-linearizable-kv': loaderFor(referenceStore),
      },
      options: { seeds: null, firstSeed: 1 },
      ...binding,
    },
    { validates },
  );
  async function runTest(body: () => Promise<void>): Promise<HiddenTestResult> {
    api.test('the test', body);
    await bodies
      .pop()?.()
      .catch(() => undefined);
    const end = lines.at(-1);
    if (end?.kind !== 'end') throw new Error('The test emitted no end line.');
    return { verdict: end.verdict, failure: end.failure, runs: end.runs, events: end.events };
  }
  return { ...api, runTest, lines };
}
