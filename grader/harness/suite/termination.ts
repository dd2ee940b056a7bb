import type { FailureFacts } from './failure-facts.ts';
import type { TestVerdict } from './outcome.ts';
import type { HangReport } from './hang-report.ts';

/**
 * Why the process running a submission was killed or died. `silent` is a heartbeat timeout, and `slow` the CPU limit
 * per test.
 */
export type TerminationKind = 'silent' | 'slow' | 'memory' | 'output-limit' | 'crashed';

export interface Termination {
  readonly kind: TerminationKind;
  readonly isLoading: boolean;
  /** The time limit that applies to `silent` or `slow`. */
  readonly limitMs: number;
  /** Name of the file under test. */
  readonly file: string;
  /** The tail of the process's output. */
  readonly output?: string;
  /** Where the code was hanging, if known. */
  readonly hangReport?: HangReport;
}

/** The grader error for a process that timed out before it ran any of the submission. */
export const SLOW_START =
  'The tests did not start in time. The machine may be busy: close other programs, then grade again.';

/** Returns the verdict and failure for the test that was running when the process ended. */
export function failureOfTermination({
  kind,
  isLoading,
  limitMs,
  file,
  output = '',
  hangReport = {},
}: Termination): readonly [verdict: TestVerdict, failure: FailureFacts] {
  const phase = isLoading ? `while ${file} was being loaded` : 'in this test';
  const printed = output.trim() !== '' && { output: output.trim().split('\n').slice(-5) };
  switch (kind) {
    case 'memory':
      return ['memory', { kind: 'abort', summary: `The code exceeded the memory limit ${phase}.` }];
    case 'output-limit':
      return ['output-limit', { kind: 'abort', summary: `The code exceeded the output limit ${phase}.`, ...printed }];
    case 'silent': {
      const likelyCauses = 'an endless loop, a promise that never settles, or code that is far too slow.';
      const activity = hangReport.what === undefined ? '' : ` ${hangReport.what}.`;
      return [
        'timeout',
        {
          kind: 'abort',
          summary: `The code did not respond for ${limitMs / 1000} seconds ${phase}. Likely causes: ${likelyCauses}${activity}`,
          ...(hangReport.location && { location: hangReport.location }),
          ...printed,
        },
      ];
    }
    case 'slow':
      return [
        'timeout',
        {
          kind: 'abort',
          summary: `The code took more than ${limitMs / 1000} seconds of processor time ${phase}: it is far too slow, though it did not get stuck.`,
          ...printed,
        },
      ];
    case 'crashed':
      return [
        'crashed',
        { kind: 'abort', summary: `The code ended the whole process ${phase}.`, hasProcessDied: true, ...printed },
      ];
  }
}

export function notRunAfterLoading(file: string): FailureFacts {
  return { kind: 'abort', summary: `Not run: loading ${file} ended the run before the test began.` };
}

export function notRunAfterStops(stops: number): FailureFacts {
  return { kind: 'abort', summary: `Not run: ${stops} earlier tests had to be stopped. Fix those first.` };
}
