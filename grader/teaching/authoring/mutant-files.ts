import { messageOf } from '../../base/text/message-of.ts';
import { globWorkbook } from '../../grading/workbook/archive.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import type { Mutant, UnnamedMutant } from '../../grading/workbook/mutant-types.ts';
import { importDataFile } from './import-data-file.ts';

/** A `mutants.ts` or `<name>.mutants.ts`. */
export interface MutantFile {
  /** Relative to the workbook. */
  readonly file: string;
  readonly mutants: readonly (Mutant | UnnamedMutant)[];
  /** The mutants that may run only in the sandbox. `mutants` leaves them out, so that nothing runs them by accident. */
  readonly untrusted?: readonly Mutant[];
  /** Why the file can't be loaded. It then has no mutants. */
  readonly problem?: string;
}

export function readMutantFiles(root: string, task: string): Promise<readonly MutantFile[]> {
  return Promise.all(
    globWorkbook(root, `${solutionFolder(task)}/*mutants.ts`).map((file) =>
      importDataFile<Partial<MutantFile>>(root, file).then(
        ({ mutants = [] }) => ({ file, ...splitByTrust(mutants) }),
        (error: unknown) => ({ file, mutants: [], problem: messageOf(error) }),
      ),
    ),
  );
}

function splitByTrust(all: MutantFile['mutants']): Pick<MutantFile, 'mutants' | 'untrusted'> {
  const isUntrusted = (mutant: Mutant | UnnamedMutant): mutant is Mutant => 'untrusted' in mutant;
  const untrusted = all.filter(isUntrusted);
  return { mutants: all.filter((mutant) => !isUntrusted(mutant)), ...(untrusted.length > 0 && { untrusted }) };
}

/** Reads the trusted mutants of all a task's files. Throws if one can't be loaded. */
export async function readAllMutants(root: string, task: string): Promise<readonly (Mutant | UnnamedMutant)[]> {
  return (await readMutantFiles(root, task)).flatMap(({ mutants, problem }) => {
    if (problem !== undefined) throw new Error(problem);
    return mutants;
  });
}

/** Like `readAllMutants`, without the unnamed ones. */
export async function readMutants(root: string, task: string): Promise<readonly Mutant[]> {
  return (await readAllMutants(root, task)).filter((mutant) => 'mistake' in mutant);
}
