import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runVariants } from '../../testing/harness/variants.ts';

const root = join(import.meta.dirname, '../../..');
const task = 'task-07-apply-channel';

test('accepts a solution that relies on its timer never firing early, although servers pause', async () => {
  const reference = readFileSync(join(root, 'solutions', task, 'apply-channel.ts'), 'utf8');
  const code = `${reference.replace('export function onCommitAdvanced', 'function drain')}
    export function onCommitAdvanced(state, ctx) {
      state.own.setAt = ctx.now();
      ctx.setTimer('idle', 100);
      drain(state, ctx);
    }
    export function onTimer(state, name, ctx) {
      if (ctx.now() === state.own.setAt) throw new Error('The restarted timer fired at once.');
    }`;
  const { result, cleanUp } = await runVariants(root, [{ name: 'idle timer', task, code }], {
    wanted: (name) => name.includes('crashes and partitions'),
  });
  onTestFinished(cleanUp);
  expect(result.tasks[0]?.tests.filter(({ verdict }) => verdict !== 'not-run')).toMatchObject([{ verdict: 'pass' }]);
});
