import type { SeedArguments } from '../../../grading/pipeline/suite-options.ts';
import type { Workbook } from '../../../grading/workbook/discover.ts';

/** The workbook, and the folder that the paths in the arguments are relative to. */
export interface ClassContext extends Workbook {
  readonly cwd: string;
}

/** The value that removes a stored setting. */
export const NONE = 'none';

/** The options of `grade class`, not yet validated. */
export interface ClassArguments extends Pick<SeedArguments, 'seed' | 'seeds'> {
  readonly unsafe?: boolean | undefined;
  readonly folder: string;
  readonly out: string;
  readonly format?: string | undefined;
  readonly tasks?: string | undefined;
  /** An option that is given several times has an array. */
  readonly weights?: string | readonly string[] | undefined;
  readonly omitTest?: string | readonly string[] | undefined;
  readonly people?: string | undefined;
  readonly due?: string | undefined;
  readonly teams?: boolean | undefined;
  readonly column?: string | undefined;
  readonly zone?: string | undefined;
  readonly latePenalty?: string | undefined;
  readonly grace?: string | undefined;
  readonly allLate?: boolean | undefined;
  readonly settings?: string | undefined;
  readonly only?: string | undefined;
  readonly takeBest?: boolean | undefined;
  readonly choose?: string | undefined;
  readonly acceptTime?: boolean | undefined;
  readonly mark?: string | undefined;
  readonly reason?: string | undefined;
  readonly shard?: string | undefined;
}
