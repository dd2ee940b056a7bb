import { expect, test } from 'vitest';
import { sampleMistakes } from '../../quality/proof/faulty-programs.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { isSelected } from '../../testing/task-selection.ts';
import { discover } from '../../workbook/discover.ts';

const { tasks } = await discover(root);

test.for(tasks.filter(isSelected))('a mistake in $id gets a short path of its own lines', async (task) => {
  const [{ code } = expect.fail()] = await sampleMistakes({ root, task }, 1);
  const options = { seeds: null, firstSeed: 1, explainsOneStep: true } as const;
  const { failure } = await gradeCode(task.id, code, { options, wanted: () => true });
  // A failure that depends on hidden state can't be repeated.
  if (failure?.finding === 'G-HIDDEN-STATE') return expect(failure.path).toBeUndefined();
  const { excerpt = [] } = failure?.path ?? {};
  const lines = excerpt.flatMap((call) => call.lines);
  expect(excerpt.filter(({ isDeciding }) => isDeciding)).toHaveLength(1);
  expect(lines.length).toBeLessThanOrEqual(12);
  expect(lines.flatMap(({ notes }) => notes)).not.toEqual([]);
  for (const { line, text } of lines) expect(code.split('\n')[line - 1]).toContain(text.split(/[ (.[]/)[0]);
});
