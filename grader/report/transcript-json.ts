import type { RunTranscript } from '../harness/suite/outcome.ts';
import { transcriptAsLines } from './views/transcript-columns.ts';
import type { RunResult, TestResult } from '../results/model.ts';

/** Format 1 of `grade replay --json` has each transcript as `lines` of text. */
export function withTranscriptsAsLines(result: RunResult): RunResult {
  const convert = (test: TestResult): TestResult => (test.told ? { ...test, told: test.told.map(asLines) } : test);
  return { ...result, tasks: result.tasks.map((task) => ({ ...task, tests: task.tests.map(convert) })) };
}

function asLines(run: RunTranscript): RunTranscript {
  const { entries: _entries, ...rest } = run;
  return { ...rest, lines: transcriptAsLines(run) };
}
