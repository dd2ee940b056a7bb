import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import { interviewAsset } from './study-assets.ts';

const root = fileURLToPath(new URL('../../../../..', import.meta.url));

test("an answer's links lead from the interview page to the site's pages", async () => {
  const folder = scratchFolder('interview-');
  const answer = '[lesson](README.md), [term](../glossary.md#term), [code](hidden/unit.test.ts)';
  writeFileSync(join(folder, 'interview.md'), `## Is \`a < b\`?\n\n${answer}\n`);
  const tasks = (await discover(root)).tasks.slice(0, 1).map((task) => ({ ...task, folder }));
  const files = await interviewAsset({ root, workbook: root, tasks, hasSolutions: true });
  expect((JSON.parse(String(files['interview.json'])) as unknown[]).slice(0, 1)).toMatchObject([
    {
      questionHtml: 'Is <code class="formula">a &lt; b</code>?',
      answerHtml:
        '<p><a href="../tasks/task-01-log-replication/">lesson</a>, <a href="../glossary/#term">term</a>, code</p>\n',
    },
  ]);
});
