import { isNotWritten } from '../results/is-not-written.ts';
import type { TaskResult } from '../results/model.ts';
import { anchorOf } from '../report/views/view.ts';
import type { FailedRun } from './play-setup.ts';

/**
 * Returns a task's replayable failures, each named after its anchor in the HTML report. A run that stopped at a stub is
 * none, because a played cluster has the reference in the stub's place.
 */
export function failedRuns({ task, tests }: TaskResult): readonly FailedRun[] {
  return tests.flatMap(({ failure }, i) =>
    failure?.playable && !isNotWritten({ failure })
      ? [
          {
            name: anchorOf(task, i),
            summary: failure.summary,
            isStall: failure.rule !== undefined && failure.step === undefined,
            ...failure.playable,
          },
        ]
      : [],
  );
}
