import type { TaskResult, TestResult } from '../../../grading/results/model.ts';

/**
 * Replaces traces with diagrams, which are about a quarter of the size. Call it after diagnosis, which needs the
 * traces.
 */
export async function withDiagrams(result: TaskResult): Promise<TaskResult> {
  if (result.tests.every(({ failure }) => failure?.trace === undefined)) return result;
  const { diagramOf } = await import('./diagram-of.ts');
  const withDiagram = (test: TestResult): TestResult => {
    if (!test.failure) return test;
    const { trace: _, ...failure } = test.failure;
    const diagram = diagramOf(test.failure, result.cause);
    return { ...test, failure, ...(diagram && { diagram }) };
  };
  return { ...result, tests: result.tests.map(withDiagram) };
}
