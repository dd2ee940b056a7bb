import { describeVariant } from '../../../../teaching/authoring/check.ts';
import type { SuiteOptions } from '../../../../harness/suite/binding.ts';
import type { RunListener } from '../../../../grading/runner/parent/round.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { Variant } from '../../../../teaching/authoring/variant.ts';

/** Returns the listener for one run of some of the check's variants. */
export type CheckProgress = (variants: readonly Variant[], options: SuiteOptions) => NonNullable<RunListener['onTest']>;

/** Prints a numbered line for each graded variant. It takes the place of the status line in a pipe or a log. */
export function createCheckProgress({ note }: Terminal, total: number): CheckProgress {
  let done = 0;
  return (variants, { untilFailure }) => {
    const pending = new Map(variants.map((variant) => [variant.task, { variant, ended: new Set<string>() }]));
    return (task, line) => {
      const entry = pending.get(task);
      if (!entry || line.kind !== 'end') return;
      entry.ended.add(line.test);
      if (
        entry.ended.size < (task.selectedTests ?? task.manifest.tests).length &&
        !(untilFailure && line.verdict !== 'pass')
      )
        return;
      pending.delete(task);
      note(`[${++done}/${total}] ${escapeText(describeVariant(entry.variant))}`);
    };
  };
}
