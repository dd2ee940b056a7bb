import type { TaskResult } from '../results/model.ts';
import { anchorOf } from '../report/views/view.ts';
import type { FailedRun } from './compile-play.ts';

/** A task's failing runs that can be played, named as the report's page names their places. */
export function failedRuns({ task, tests }: TaskResult): readonly FailedRun[] {
  return tests.flatMap(({ failure }, i) =>
    failure?.playable ? [{ name: anchorOf(task, i), summary: failure.summary, ...failure.playable }] : [],
  );
}
