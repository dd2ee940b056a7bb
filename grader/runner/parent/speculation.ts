import type { EndLine } from '../../harness/suite/outcome.ts';
import type { Backend, SuiteProcess } from '../backend.ts';
import type { ChildLine, Job } from '../job.ts';
import type { Limits } from '../limits.ts';
import { Claims } from './claims.ts';

/*
 * The primary process goes through all tests in order, and only its messages are reported. Speculative processes start
 * at the other end, and the primary one takes their result instead of running a test if it would get the same itself.
 * That holds until any process finds that a test affects later ones (`order-required`), which ends the speculation.
 */

/** If a speculative process hangs, the primary one hangs too, and shouldn't first wait for the whole timeout. */
const SPECULATIVE_TIMEOUT_MS = 1000;

export interface SpeculationRequest {
  readonly launch: Backend['launch'];
  readonly limits: Limits;
  /** The number of speculative processes. */
  readonly count: number;
}

/** Starts several processes that behave like a single one, but are faster. Their job must have one unit. */
export function launchWithSpeculation(request: SpeculationRequest, onLine: (line: ChildLine) => void): SuiteProcess {
  const { launch, limits, count } = request;
  const claims = new Claims();
  let awaitedTest: string | undefined;
  const endSpeculation = (): void => {
    claims.close();
    for (const child of speculative) child.stop();
  };
  const answerPrimary = async (test: string, needsOnlyVerdict: boolean): Promise<void> => {
    awaitedTest = test;
    primary.reply(await claims.claimAsPrimary(test, needsOnlyVerdict));
    awaitedTest = undefined;
  };
  // Launched first, so that it gets the spare process, which is ready sooner.
  const primary = launch(limits, (line) => {
    if (line.kind === 'claim') void answerPrimary(line.test, line.needsOnlyVerdict);
    else if (line.kind === 'order-required') endSpeculation();
    else onLine(line);
  });
  const speculative = Array.from({ length: count }, () =>
    launchSpeculative(request, claims, (line) => {
      if (line.kind === 'order-required') endSpeculation();
      if (line.kind === 'test' && line.line.kind === 'alive' && line.line.test === awaitedTest) onLine(line);
    }),
  );
  const all = [primary, ...speculative];
  const sendJob = (method: 'run' | 'preload', job: Job): void => {
    for (const child of all) child[method]({ ...job, role: child === primary ? 'primary' : 'speculative' });
  };
  return {
    ...primary,
    run: (job) => sendJob('run', job),
    preload: (job) => sendJob('preload', job),
    warmUp: () => all.forEach((child) => child.warmUp()),
    start: () => all.forEach((child) => child.start()),
    stop: () => all.forEach((child) => child.stop()),
    ended: primary.ended.then(async (exit) => {
      endSpeculation();
      await Promise.all(speculative.map(({ ended }) => ended));
      return exit;
    }),
  };
}

/** A test that the process doesn't finish, for whatever reason, goes back to the primary one. */
function launchSpeculative(
  { launch, limits }: SpeculationRequest,
  claims: Claims,
  onLine: (line: ChildLine) => void,
): SuiteProcess {
  let settle: ((result?: EndLine) => void) | undefined;
  const heartbeatTimeoutMs = Math.min(limits.heartbeatTimeoutMs, SPECULATIVE_TIMEOUT_MS);
  const child = launch({ ...limits, heartbeatTimeoutMs }, (line) => {
    if (line.kind === 'claim') {
      settle?.();
      settle = claims.claimSpeculatively(line.test);
      child.reply({ mustRun: settle !== undefined });
    }
    if (line.kind === 'test' && line.line.kind === 'end') settle?.(line.line);
    onLine(line);
  });
  void child.ended.then(() => settle?.());
  return child;
}
