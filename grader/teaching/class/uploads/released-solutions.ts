import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { recordOf } from '../../../base/schema.ts';

/** `npm run release` extends it. It is not a module, so that a hand-out, which withholds the designs, leaves it out. */
export const RELEASED_SOLUTIONS_PATH = 'grader/teaching/class/uploads/released-solutions.json';

/** The `codeHash` of each solution in every release, by its path in the workbook. */
export type ReleasedSolutions = Readonly<Record<string, readonly string[]>>;

/** Returns no solutions in a hand-out. Throws if the file is damaged. */
export function readReleasedSolutions(root: string): ReleasedSolutions {
  const file = join(root, RELEASED_SOLUTIONS_PATH);
  if (!existsSync(file)) return {};
  try {
    return v.parse(recordOf(v.array(v.string())), JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    throw new Error(`${RELEASED_SOLUTIONS_PATH} is damaged. Restore it from this version of the workbook.`, { cause });
  }
}
