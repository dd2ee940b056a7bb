import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { isEndlessLoop } from '../harness/cluster/fault.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import { causeWithLines, withDeclarationLine, findHiddenStateCause } from './cause.ts';
import { chooseCounterexample } from './choose-counterexample.ts';
import type { Code } from './code.ts';
import { readEvidence } from './evidence.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import { reattributeRules } from './reattribute-rules.ts';
import { rankMistakes } from './rank-mistakes.ts';
import { decodeText } from '../support/decode-text.ts';
import type { RunResult, TaskResult } from '../results/model.ts';

/** Ten times the longest reference solution. Analysing much more would keep the learner waiting too long. */
const SOURCE_LENGTH_MAX = 32 * 1024;

export interface DiagnoseOptions {
  /** The workbook root, to which the file paths in results are relative. */
  readonly root: string;
  readonly mistakes: readonly LoadedMistake[];
  /** Whether to analyse the source too; defaults to true. A diagnosis always needs evidence from a run. */
  readonly withCode?: boolean;
  /** The graded source, if it differs from the file in the workbook. */
  readonly source?: string;
}

/**
 * Adds the most likely mistakes and the function at fault to each task's result. Also corrects the rule cited by a
 * table-test row that failed because of a different rule.
 */
export async function diagnose(result: RunResult, options: DiagnoseOptions): Promise<RunResult> {
  return { ...result, tasks: await Promise.all(result.tasks.map((task) => diagnoseTask(task, options))) };
}

async function diagnoseTask(
  result: TaskResult,
  { root, mistakes, withCode = true, source: sourceOverride }: DiagnoseOptions,
): Promise<TaskResult> {
  const evidence = readEvidence(result);
  const loop = counterexampleOf(result)?.failure;
  const loopCause = loop && isEndlessLoop(loop) ? causeWithLines(loop) : undefined;
  if (!evidence) return { ...result, ...(loopCause && { cause: loopCause }), diagnoses: [] };
  const source =
    sourceOverride ??
    (await readFile(resolve(root, result.file)).then(
      (bytes) => decodeText(bytes),
      () => undefined,
    ));
  const buildResult = async (code?: Code): Promise<TaskResult> => {
    // The finding G-HIDDEN-STATE means that the code stores data outside the node's state.
    const hiddenStateCause = code && evidence.found('G-HIDDEN-STATE') ? findHiddenStateCause(code) : undefined;
    const blamed = hiddenStateCause ?? evidence.cause;
    // Locating the function at fault is more reliable than matching symptoms, so exclude mistakes that can't affect
    // that function.
    const candidates = mistakes.filter(
      ({ task, affects }) =>
        (task === null || task === result.task) && (!blamed || (affects?.includes(blamed.function) ?? true)),
    );
    // Hidden state makes the other failures meaningless.
    const tests = result.tests.filter(
      ({ failure }) => !hiddenStateCause || !failure || failure.finding === 'G-HIDDEN-STATE',
    );
    const { counterexample, diagnoses } = chooseCounterexample(
      { ...result, tests },
      rankMistakes(candidates, evidence, code),
      candidates,
    );
    const found = hiddenStateCause ?? (counterexample && causeWithLines(counterexample.failure));
    const cause = found && source !== undefined ? await withDeclarationLine(source, found) : found;
    return {
      ...result,
      tests: reattributeRules(result.tests),
      ...(cause && { cause }),
      ...(counterexample && { counterexample: counterexample.name }),
      diagnoses,
    };
  };
  try {
    return await buildResult(withCode && source !== undefined ? await tryParse(source) : undefined);
  } catch (error) {
    // Deeply nested code can overflow the stack. Fall back to the evidence from the run.
    if (!(error instanceof RangeError)) throw error;
    return buildResult();
  }
}

/** Parses the source. Returns undefined if it is too long or too deeply nested for the compiler. */
async function tryParse(source: string): Promise<Code | undefined> {
  try {
    if (source.length > SOURCE_LENGTH_MAX) return undefined;
    // Imported lazily because the compiler takes half a second to load.
    const { readCode } = await import('./syntax/read-code.ts');
    return readCode(source);
  } catch {
    return undefined;
  }
}
