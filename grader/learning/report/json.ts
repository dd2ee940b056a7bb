import { version as workbookVersion } from '../../../package.json';
import { pathIn } from '../../base/system/relative-paths.ts';
import type { Failure } from '../../explain/failure.ts';
import type { RunTranscript } from '../../explain/run-transcript.ts';
import { exitCodeOf, exitCodes } from '../../grading/results/exit-code.ts';
import type { Results, RunResult, Diagnosis, TaskResult, TestResult } from '../../grading/results/model.ts';
import { totalPoints, type Points } from '../../grading/results/points.ts';
import { transcriptAsLines } from './views/failure/transcripts.ts';

/** Raise the version if a field is removed or changes its meaning. */
const HEAD = { format: 'the-consensus/run', version: 2 } as const;

/** Returns the document of `--json`, which docs/RESULTS.md describes. For a class, `points` is the student's mark. */
export function jsonReport(
  result: Results & Partial<RunResult>,
  root: string,
  { points, maxPoints }: Points = totalPoints(result),
): string {
  const { tasks, firstSeed, seeds, graderError, interrupted } = result;
  const exitCode = exitCodeOf(result);
  const isComplete = exitCode !== exitCodes.graderError && exitCode !== exitCodes.interrupted;
  return serialize({
    ...HEAD,
    workbookVersion,
    exitCode,
    points: isComplete ? points : null,
    maxPoints,
    firstSeed,
    seeds,
    graderError,
    interrupted,
    tasks: tasks.map((task) => jsonTask(task, root)),
  });
}

/** Returns the error document that replaces the report when nothing could be graded. */
export function jsonError(message: string, exitCode: number): string {
  return serialize({ ...HEAD, exitCode, error: message });
}

function serialize(document: object): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}

/*
 * Selects the public fields of a task's result, which docs/RESULTS.md lists. Every object is built field by field, so
 * that a new internal field doesn't become public. Undefined values are left out when the document is serialized.
 */

function jsonTask(result: TaskResult, root: string): object {
  const { problem } = result;
  return {
    ...pick(result, 'task', 'title'),
    file: pathIn(root, result.file),
    ...pick(result, 'reference', 'points', 'maxPoints', 'withheldPoints'),
    problem: problem && pick(problem, 'kind', 'message', 'line'),
    counterexample: result.counterexample,
    diagnoses: result.diagnoses?.map(jsonDiagnosis),
    unconfirmedMistakes: result.unconfirmedMistakes?.map(jsonDiagnosis),
    tests: result.tests.map((test) => jsonTest(test, root)),
  };
}

function jsonDiagnosis(diagnosis: Diagnosis): object {
  return pick(diagnosis, 'mistake', 'title');
}

function jsonTest(test: TestResult, root: string): object {
  return {
    ...pick(test, 'name', 'title', 'suite', 'step', 'points', 'verdict'),
    failure: test.failure && jsonFailure(test.failure, root),
    transcripts: test.transcripts?.map(jsonTranscript),
  };
}

function jsonFailure(failure: Failure, root: string): object {
  const { rule, location, place, path } = failure;
  return {
    summary: failure.summary,
    rule: rule && pick(rule, 'id', 'name', 'source'),
    ...pick(failure, 'finding', 'during', 'seed', 'scenario', 'got', 'expected'),
    location: location && { file: pathIn(root, location.file), ...pick(location, 'line', 'column') },
    place: place && pick(place, 'kind', 'proof', 'function', 'line'),
    path: path && {
      slip: path.slip && pick(path.slip, 'kind', 'line'),
      excerpt: path.excerpt.map(({ functions, firstLine, lines }) => ({
        functions,
        firstLine,
        lines: lines.map((line) => pick(line, 'line', 'text', 'notes')),
      })),
    },
  };
}

function jsonTranscript(run: RunTranscript): object {
  return { ...pick(run, 'during', 'seed', 'events', 'hash'), lines: transcriptAsLines(run) };
}

function pick<Whole extends object>(whole: Whole, ...fields: readonly (keyof Whole)[]): object {
  return Object.fromEntries(fields.map((field) => [field, whole[field]]));
}
