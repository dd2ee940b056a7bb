import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { placedIn, remembering } from './cause.ts';
import type { Code } from './code.ts';
import { readEvidence } from './evidence.ts';
import type { FiledMistake } from './load-mistakes.ts';
import { withRightRules } from './rule-of.ts';
import { weigh } from './weigh.ts';
import { decodeText } from '../support/decode-text.ts';
import type { RunResult, TaskResult } from '../results/model.ts';

/** Ten times the longest reference. Looking into much more takes longer than a learner wants to wait. */
const SOURCE_LENGTH_MAX = 32 * 1024;

export interface DiagnoseOptions {
  /** The workbook's folder: the results name the graded files relative to it. */
  readonly root: string;
  readonly mistakes: readonly FiledMistake[];
  /** Whether to look into the graded files as well; what the runs show decides in any case. True unless given. */
  readonly withCode?: boolean;
  /** The graded text, where it is not that of the workbook's file. */
  readonly source?: string;
}

/** Says of every task which common mistakes its failures most likely come from. Where a table's row was written for another rule than the one that it fails over, that is mended. */
export async function diagnose(result: RunResult, options: DiagnoseOptions): Promise<RunResult> {
  return { ...result, tasks: await Promise.all(result.tasks.map((task) => diagnoseTask(task, options))) };
}

async function diagnoseTask(
  result: TaskResult,
  { root, mistakes, withCode = true, source: given }: DiagnoseOptions,
): Promise<TaskResult> {
  const evidence = readEvidence(result);
  if (!evidence) return { ...result, diagnoses: [] };
  const source =
    given ??
    (await readFile(resolve(root, result.file)).then(
      (bytes) => decodeText(bytes),
      () => undefined,
    ));
  const told = async (code?: Code): Promise<TaskResult> => {
    const found = (code && evidence.found('G-HIDDEN-STATE') ? remembering(code) : undefined) ?? evidence.cause;
    const cause = found && source !== undefined ? await placedIn(source, found) : found;
    // What was found is surer than any sign: a mistake that can't spoil that function is another one.
    const candidates = mistakes.filter(
      ({ task, affects }) =>
        (task === null || task === result.task) && (!cause || (affects?.includes(cause.function) ?? true)),
    );
    return {
      ...result,
      tests: withRightRules(result.tests),
      ...(cause && { cause }),
      diagnoses: weigh(candidates, evidence, code),
    };
  };
  try {
    return await told(withCode && source !== undefined ? await codeOf(source) : undefined);
  } catch (error) {
    // Code that nests so deeply that the stack ends; the evidence of the run stands all the same.
    if (!(error instanceof RangeError)) throw error;
    return told();
  }
}

/** The graded file's code; undefined where it is too much, or nests too deeply for the compiler. */
async function codeOf(source: string): Promise<Code | undefined> {
  try {
    if (source.length > SOURCE_LENGTH_MAX) return undefined;
    // The compiler takes half a second to load; only a failure is worth it.
    const { readCode } = await import('./syntax/read-code.ts');
    return readCode(source);
  } catch {
    return undefined;
  }
}
