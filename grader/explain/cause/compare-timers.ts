import type { Cause } from '../findings.ts';
import type { TrialCall } from './trial-code-host.ts';

/**
 * Describes a timer that only one of two versions of a call sets: the submission's, or the reference's. Traces don't
 * record timers, so their first visible difference comes at a later event.
 */
export function compareTimers(
  { timers: actual = [] }: TrialCall,
  { timers: expected = [] }: TrialCall,
): Required<Pick<Cause, 'did' | 'should' | 'deviations'>> | undefined {
  const missing = expected.find((name) => !actual.includes(name));
  const extra = actual.find((name) => !expected.includes(name));
  const name = missing ?? extra;
  // With both, the timers may merely have different names.
  if (name === undefined || (missing !== undefined && extra !== undefined)) return undefined;
  const [sets, doesNotSet, value] = [`starts the ${name} timer`, `does not start the ${name} timer`, { kind: 'timer' }];
  return missing === undefined
    ? { did: sets, should: doesNotSet, deviations: [{ kind: 'extra-effect', value }] }
    : {
        did: doesNotSet,
        should: sets,
        deviations: [{ kind: 'missing-effect', value, action: `start or reset the ${name} timer` }],
      };
}
