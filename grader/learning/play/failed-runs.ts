import { isNotWritten } from '../../grading/results/verdicts.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { anchorOf } from '../report/views/view.ts';
import type { FailedRun } from './play-setup.ts';

/**
 * Returns a task's replayable failures, each named after its anchor in the HTML report. Runs that stopped at a stub are
 * omitted, because a played cluster runs the reference instead of the stub.
 */
export function failedRuns({ task, tests }: TaskResult): readonly FailedRun[] {
  return tests.flatMap(({ failure }, i) =>
    failure?.playable && !isNotWritten({ failure })
      ? [
          {
            name: anchorOf(task, i),
            summary: failure.summary,
            isStall: failure.kind === 'stall',
            ...failure.playable,
          },
        ]
      : [],
  );
}
