import { expect, onTestFinished, test, vi } from 'vitest';
import { FailureExplainer } from '../../../explain/failure-explainer.ts';
import { bindTo } from '../../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../../testing/harness/reference-parts.ts';

function failTable() {
  const explain = vi.spyOn(FailureExplainer.prototype, 'explain').mockRejectedValue(new TypeError('no words'));
  onTestFinished(() => explain.mockRestore());
  const { runTest, table } = bindTo(
    () => ({ ...referenceParts.commitment, quorumMatch: () => 0 }),
    import.meta.filename,
  );
  const row = { name: 'one server', calls: [{ call: 'quorumMatch', args: [[3]] }], returns: 3, because: 'It has it.' };
  return runTest(() => table({ rule: { id: 'R', name: 'A rule', source: '' }, rows: [row] }));
}

test('a verdict stands with its facts if the explanation throws', async () => {
  vi.stubEnv('GRADE_STRICT', undefined);
  const { verdict, failure } = await failTable();
  expect(verdict).toBe('fail');
  expect(failure).toMatchObject({ kind: 'row', during: 'one server', expected: '3' });
  expect(failure?.example).toBeUndefined();
});

test("the grader's own tests see the explanation's error", async () => {
  const { verdict, failure } = await failTable();
  expect(verdict).toBe('grader-error');
  expect(failure?.summary).toContain('no words');
});
