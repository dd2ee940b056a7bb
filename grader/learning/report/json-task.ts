import type { Failure } from '../../explain/failure.ts';
import type { RunTranscript } from '../../explain/run-transcript.ts';
import type { Diagnosis, TaskResult, TestResult } from '../../grading/results/model.ts';
import { pathIn } from '../../base/system/path-in.ts';
import { transcriptAsLines } from './views/transcript-columns.ts';

/*
 * Selects the public fields of a task's result, which docs/RESULTS.md lists. Every object is built field by field, so
 * that a new internal field doesn't become public. Undefined values are left out when the document is serialized.
 */

export function jsonTask(result: TaskResult, root: string): object {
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
