import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GeneratedMutant } from './generate-mutants.ts';
import type { Tally } from './measurement.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';

export const EXEMPTIONS_FILE = 'equivalent-mutations.json';

type DesignMutation = Pick<GeneratedMutant, 'design' | 'line' | 'in' | 'at' | 'change'>;

/** The mutations that fail a hidden test, and those that pass all of them. */
export type MutationResults = Readonly<Record<'killed' | 'survivors', readonly DesignMutation[]>>;

/**
 * An entry of `solutions/<task>/equivalent-mutations.json`, explaining why some mutations leave the program correct. It
 * can cover one edit (`change`), a line (`at`) or a function (`in`), in one solution (`design`) or all. It matches by
 * text, so edits elsewhere in the file don't invalidate it.
 *
 * The usual entry is `{ at, change, why }`, with the texts that `npm run measure` prints. The mutation then counts as a
 * correct design, and the command reports any test that rejects it.
 */
export interface Exemption extends Partial<Pick<DesignMutation, 'design' | 'in' | 'at' | 'change'>> {
  readonly why: string;
  /** Marks a real bug that the suites miss. It is not exempt, and `why` says why it survives. */
  readonly isBug?: true;
}

type ExemptMutation = DesignMutation & Pick<Exemption, 'why'>;

export interface ClassifiedMutations {
  /** Survivors (mutations that pass all tests) that have an exemption. */
  readonly exempt: readonly ExemptMutation[];
  /** Survivors without an exemption: bugs that the suites miss, or mutations not yet reviewed. */
  readonly unexplained: readonly DesignMutation[];
  /** Mutations killed despite an exemption. Either the test or the exemption is wrong. */
  readonly disputed: readonly ExemptMutation[];
}

/** Checks a task's killed and surviving mutations against its exemptions. */
export function classifyMutations(
  root: string,
  task: string,
  { killed, survivors }: MutationResults,
): ClassifiedMutations {
  const exemptions = readExemptions(root, task).filter(({ isBug }) => !isBug);
  return {
    exempt: findExempt(survivors, exemptions),
    unexplained: survivors.filter((survivor) => !exemptions.some((exemption) => covers(exemption, survivor))),
    // An exemption for a whole line or function applies only to its survivors.
    disputed: findExempt(
      killed,
      exemptions.filter(({ change }) => change !== undefined),
    ),
  };
}

/** Counts a task's mutations. A finding about a survivor quotes the `change` and `at` that an exemption needs. */
export function tallyMutations(root: string, task: string, results: MutationResults): Tally {
  const { exempt, unexplained, disputed } = classifyMutations(root, task, results);
  const knownBugs = readExemptions(root, task).filter(({ isBug }) => isBug);
  return {
    counts: { killed: results.killed.length, exempt: exempt.length, unexplained: unexplained.length },
    findings: [
      ...unexplained.map((survivor) => {
        const { design, line, at, change } = survivor;
        const knownBug = knownBugs.find((entry) => covers(entry, survivor));
        const verdict = knownBug
          ? `is a bug that the tests miss. ${knownBug.why}`
          : `survives. Add a test that rejects it, or list it in ${EXEMPTIONS_FILE} if it is still correct.`;
        return `${design}, line ${line}: the change \`\` ${change} \`\` at \`\` ${at} \`\` ${verdict}`;
      }),
      ...disputed.map(
        ({ design, line, change, why }) =>
          `${design}, line ${line}: \`\` ${change} \`\` is killed, but exempt because “${why}”`,
      ),
    ],
  };
}

function findExempt(mutations: readonly DesignMutation[], exemptions: readonly Exemption[]): readonly ExemptMutation[] {
  return mutations.flatMap((mutation) => {
    const exemption = exemptions.find((candidate) => covers(candidate, mutation));
    return exemption ? [{ ...mutation, why: exemption.why }] : [];
  });
}

/** Returns the exemptions that no longer match any survivor. */
export function findStaleExemptions(
  root: string,
  task: string,
  survivors: readonly DesignMutation[],
): readonly Exemption[] {
  return readExemptions(root, task).filter((exemption) => !survivors.some((survivor) => covers(exemption, survivor)));
}

function covers({ design, in: name, at, change }: Exemption, candidate: DesignMutation): boolean {
  return (
    (design ?? candidate.design) === candidate.design &&
    (name ?? candidate.in) === candidate.in &&
    (at ?? candidate.at) === candidate.at &&
    (change ?? candidate.change) === candidate.change
  );
}

function readExemptions(root: string, task: string): readonly Exemption[] {
  const file = join(root, solutionFolder(task), EXEMPTIONS_FILE);
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as readonly Exemption[];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw new Error(`${file} can't be read: ${(error as Error).message}`, { cause: error });
  }
}
