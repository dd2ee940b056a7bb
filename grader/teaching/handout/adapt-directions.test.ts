import { expect, test } from 'vitest';
import { adaptDirections } from './adapt-directions.ts';

const adapt = (command: string) => (command.includes('fuzz') ? null : command.replace('task-11', 'task-01'));
const rules = { adaptCommand: adapt, isMissing: (target: string) => target === 'gone', isPlan: false };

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
  expect(adaptDirections(page, rules)).toBe(expected);
});

test.each([
  ['removes a direction', 'Hi. Do [task 4](gone) first. Bye.\n', 'Hi. Bye.\n'],
  ['shortens a list', 'Read [a](here), [b](gone) and [c](here) first.\n', 'Read [a](here) and [c](here) first.\n'],
  ['corrects the plural', 'Finish tasks [1](gone) and [5](here).\n', 'Finish task [5](here).\n'],
  ["removes the glossary's pointer", '- Source: Raft\n- Tasks: [4](gone), [9](gone)\n', '- Source: Raft\n'],
  [
    'removes what describes a pointer',
    '## Go further\n\n- Try [it](gone). It is fun.\n- B\n',
    '## Go further\n\n- B\n',
  ],
  ['keeps a requirement', 'Add the sessions of [task 7](gone).\n', 'Add the sessions of [task 7](gone).\n'],
])('%s with a missing link', (_, page, expected) => {
  expect(adaptDirections(page, rules)).toBe(expected);
});
