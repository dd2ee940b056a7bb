import type { Backend, SuiteProcess } from '../backend.ts';
import { SEPARATE_SUITE, type ChildLine, type Job, type RunClaim, type TestClaim } from '../job.ts';
import type { Limits } from '../limits.ts';
import { Claims, shareOf, type SpeculativeResult } from './claims.ts';

/*
 * The primary process goes through all tests in order, and only its messages are reported. Speculative processes start
 * at the other end, and the primary one takes their result instead of running a test if it would get the same itself.
 * The same goes for a test's simulated runs, so that no core is idle while another one finishes a long test.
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
  const endSpeculation = (includesSeparateSuite: boolean): void => {
    claims.close(includesSeparateSuite);
    // A process that is still starting may yet take the separate suite.
    for (const child of speculative) if (!claims.isOpen(child.share() ?? SEPARATE_SUITE)) child.stop();
  };
  const answerPrimary = async (claim: TestClaim): Promise<void> => {
    awaitedTest = claim.test;
    const found = await claims.claimAsPrimary(claim);
    awaitedTest = undefined;
    for (const line of found?.findings ?? []) onLine(line);
    primary.reply(found ? { mustRun: false, result: found.result } : { mustRun: true });
  };
  // Launched first, so that it gets the spare process, which is ready sooner.
  const primary = launch(limits, (line) => {
    if (line.kind === 'test' && 'verdict' in line.line) {
      claims.recordVerdict(line.suite, line.line.test);
      // The failure's diagnosis needs a core, and the learner is waiting for it.
      if (line.line.verdict !== 'pass') speculative.at(-1)?.retire();
    }
    if (line.kind === 'claim') void answerPrimary(line);
    else if (line.kind === 'claim-run') void answerDueRun(primary, claims, line);
    else if (line.kind === 'order-required') endSpeculation(line.includesSeparateSuite);
    else onLine(line);
  });
  const speculative = Array.from({ length: count }, () =>
    launchSpeculative(request, claims, (line) => {
      if (line.kind === 'order-required') endSpeculation(line.includesSeparateSuite);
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
      endSpeculation(true);
      await Promise.all(speculative.map(({ ended }) => ended));
      return exit;
    }),
  };
}

async function answerDueRun(child: SuiteProcess, claims: Claims, claim: RunClaim): Promise<void> {
  const passed = await claims.claimDueRun(claim);
  child.reply(passed ? { mustRun: false, passed } : { mustRun: true });
}

interface SpeculativeProcess extends SuiteProcess {
  /** The share that the process has asked for last. */
  readonly share: () => string | undefined;
  /** Stops the process when it has finished its current work and the separate suite. */
  readonly retire: () => void;
}

/** A share's results count once the process moves on. If it ends before, the share goes back to the primary one. */
function launchSpeculative(
  { launch, limits }: SpeculationRequest,
  claims: Claims,
  onLine: (line: ChildLine) => void,
): SpeculativeProcess {
  let share: string | undefined;
  let settle: ReturnType<Claims['claimSpeculatively']>;
  let settleRun: ReturnType<Claims['claimEarlyRun']>;
  let isRetired = false;
  const results = new Map<string, SpeculativeResult>();
  const findings: ChildLine[] = [];
  const heartbeatTimeoutMs = Math.min(limits.heartbeatTimeoutMs, SPECULATIVE_TIMEOUT_MS);
  const answer = (claim: TestClaim | RunClaim): void => {
    if (claim.kind === 'claim-run' && !claim.isEarly) return void answerDueRun(child, claims, claim);
    const isNewShare = shareOf(claim) !== share;
    if (isNewShare) settle?.(results);
    if (isRetired && claim.suite !== SEPARATE_SUITE) return child.stop();
    if (claim.kind === 'claim-run') settleRun = claims.claimEarlyRun(claim);
    else if (isNewShare) [share, settle] = [shareOf(claim), claims.claimSpeculatively(claim)];
    child.reply({ mustRun: (claim.kind === 'claim' ? settle : settleRun) !== undefined });
  };
  const child = launch({ ...limits, heartbeatTimeoutMs }, (line) => {
    if (line.kind === 'claim' || line.kind === 'claim-run') answer(line);
    if (line.kind === 'run-ended') settleRun?.(line.passed);
    if (line.kind === 'located') findings.push(line);
    if (line.kind === 'test' && line.line.kind === 'end')
      results.set(line.line.test, { result: line.line, findings: findings.splice(0) });
    if (line.kind === 'final' && !line.died) settle?.(results);
    onLine(line);
  });
  void child.ended.then(() => {
    settle?.();
    settleRun?.();
  });
  return { ...child, share: () => share, retire: () => void (isRetired = true) };
}
