import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { Cause } from '../findings.ts';
import { firstDifference } from './compare-steps.ts';
import { buildCause } from './describe-cause.ts';
import { runTrial, type Reproducer } from './trials.ts';

/**
 * Compares the submission's last step in a run with the reference solution's behaviour. A step may call several
 * functions, so the run is repeated (a "trial") with each call in turn delegated to the reference. Returns the first
 * call that behaves differently, or null if none does.
 */
export async function compareWithReference(host: CodeHost, reproduce: Reproducer): Promise<Cause | null> {
  const { outcome, calls } = await runTrial(host, reproduce, {});
  // A completed write or resolved promise resumes an earlier call, so find the last event that started one.
  const node = outcome.steps.at(-1)?.node;
  const lastEvent = calls.findLast(({ during }) => during?.node === node)?.during?.event;
  for (const call of calls.filter(({ during }) => during?.event === lastEvent)) {
    const { outcome: withReference } = await runTrial(host, reproduce, { call });
    const difference = firstDifference(outcome.steps, withReference.steps, { ignoreAllowedDifferences: true });
    if (difference) return buildCause(call, outcome, difference);
  }
  return null;
}
