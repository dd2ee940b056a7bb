import { expect, test } from 'vitest';
import { adaptCommands } from './adapt-commands.ts';

const adapt = (command: string) => (command.includes('fuzz') ? null : command.replace('task-11', 'task-01'));

test.each([
  ['changes an example', 'Run `npx grade task-11`.\n', 'Run `npx grade task-01`.\n'],
  ['removes a sentence', 'One.\nRun `npx grade\nfuzz`. Two.\n', 'One. Two.\n'],
  ['removes a list item', '- One.\n- Why? `npx grade fuzz`.\n\nTwo.\n', '- One.\n\nTwo.\n'],
  ['keeps a label', '- **Try:** `npx grade fuzz`. Run `npx grade`.\n', '- **Try:** Run `npx grade`.\n'],
  ['removes a line of code', '```\nnpx grade fuzz\nnpx grade\n```\n', '```\nnpx grade\n```\n'],
  ['removes an emptied code block', 'A\n\n```\nnpx grade fuzz\n```\n\nB\n', 'A\n\nB\n'],
  ['removes an emptied section', '## A\n\nRun `npx grade fuzz`. It searches.\n\n## B\n', '## B\n'],
  ["removes a command's section", '## grade fuzz\n\nA\n\n### Options\n\nB\n\n## C\n', '## C\n'],
  ['leaves other pages alone', 'Run `npx grade`.\r\n\r\n\r\nEnd', 'Run `npx grade`.\r\n\r\n\r\nEnd'],
])('%s', (_, page, expected) => {
  expect(adaptCommands(page, adapt)).toBe(expected);
});
