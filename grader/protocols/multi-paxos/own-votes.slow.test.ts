import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { gradeVariants } from '../../tools/measurements/grade-variants.ts';

const root = join(import.meta.dirname, '../../..');
const task = 'task-14-multi-paxos';

test('a follower may apply a watermark only to the votes that it has cast since it started', async () => {
  const edited = await applyMutant(readFileSync(join(root, 'solutions', task, 'multi-paxos.ts'), 'utf8'), {
    about: 'leaves the votes from before a restart to the node, which fetches their values',
    edits: [
      {
        find: "return { type: 'accepted', n, slot };",
        replace: "state.own[slot] = true; return { type: 'accepted', n, slot };",
      },
      {
        find: 'if (vote && ctx.compare(vote.n, message.n)',
        replace: 'if (state.own[slot] && vote && ctx.compare(vote.n, message.n)',
      },
    ],
  });
  if ('problem' in edited) expect.fail(edited.problem);
  const [result] = await gradeVariants(root, [{ name: 'own votes', task, code: edited.code }]);
  expect(result?.points).toBe(20);
});
