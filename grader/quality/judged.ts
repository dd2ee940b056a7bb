import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DesignChange, SuitesFigures } from './suites.ts';

/**
 * Why no test has to find some changes: the program is still correct. Kept in `solutions/<task>/survivors.json`. It is about one
 * change of a line, about all of a line, or about all in a function, in one design or in all, and so edits elsewhere in the file don't matter.
 */
export interface StillCorrect extends Partial<Pick<DesignChange, 'design' | 'in' | 'at' | 'change'>> {
  readonly why: string;
}

type CalledCorrect = DesignChange & Pick<StillCorrect, 'why'>;

export interface JudgedChanges {
  readonly correct: readonly CalledCorrect[];
  /** What is wrong and found by no test, or was looked at by nobody. */
  readonly gaps: readonly DesignChange[];
  /** A test fails it, and a reason calls it correct: a false fail, or a reason that would excuse a mistake. */
  readonly disputed: readonly CalledCorrect[];
}

export function judgeChanges(root: string, task: string, { found, survivors }: SuitesFigures): JudgedChanges {
  const reasons = readReasons(root, task);
  return {
    correct: calledCorrect(survivors, reasons),
    gaps: survivors.filter((survivor) => !reasons.some((reason) => isAbout(reason, survivor))),
    // A reason about a whole line or function speaks only of what survives there.
    disputed: calledCorrect(
      found,
      reasons.filter(({ change }) => change !== undefined),
    ),
  };
}

function calledCorrect(changes: readonly DesignChange[], reasons: readonly StillCorrect[]): readonly CalledCorrect[] {
  return changes.flatMap((change) => {
    const reason = reasons.find((one) => isAbout(one, change));
    return reason ? [{ ...change, why: reason.why }] : [];
  });
}

/** Reasons that fit none of all survivors any more. */
export function staleReasons(root: string, task: string, survivors: readonly DesignChange[]): readonly StillCorrect[] {
  return readReasons(root, task).filter((reason) => !survivors.some((survivor) => isAbout(reason, survivor)));
}

function isAbout({ design, in: name, at, change }: StillCorrect, one: DesignChange): boolean {
  return (
    (design ?? one.design) === one.design &&
    (name ?? one.in) === one.in &&
    (at ?? one.at) === one.at &&
    (change ?? one.change) === one.change
  );
}

function readReasons(root: string, task: string): readonly StillCorrect[] {
  const file = join(root, 'solutions', task, 'survivors.json');
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as readonly StillCorrect[];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw new Error(`${file} can't be read: ${(error as Error).message}`, { cause: error });
  }
}
