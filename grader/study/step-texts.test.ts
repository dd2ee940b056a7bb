import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { isWalkthrough, withoutFolds } from './folds.ts';
import { stepTextsOf } from './step-texts.ts';

const lesson = `## Steps

### Step 1: Vote

**Your code must:**

- vote **once** per term;
- save its vote.

<details>
<summary>Why this fails</summary>

A secret.

</details>

<details>
<summary>Walkthrough</summary>

Read the request. In \`onVote\`:

1. Set \`votedFor\`.
2. Call \`ctx.persist()\`.

| field | value |
|---|---|
| \`term\` | yours |

</details>

### Step 2: Count

Nothing is required.
`;

test("splits a step's requirements and walkthrough into pieces", () => {
  expect(stepTextsOf(lesson)).toEqual([
    {
      step: 1,
      requirements: ['vote once per term', 'save its vote'],
      passages: [
        { text: 'Read the request.' },
        { leadIn: 'In `onVote`:', text: 'Set `votedFor`.' },
        { leadIn: 'In `onVote`:', text: 'Call `ctx.persist()`.' },
        { text: '`term`: yours.' },
      ],
    },
    { step: 2, requirements: [], passages: [] },
  ]);
});

test('a lesson without walkthroughs has only requirements', () => {
  const [first] = stepTextsOf(withoutFolds(lesson, isWalkthrough));
  expect(first).toMatchObject({ requirements: ['vote once per term', 'save its vote'], passages: [] });
});

test('every shipped step has requirements that a hint can quote, and claims nothing about the learner’s file', () => {
  const tasks = join(import.meta.dirname, '../../tasks');
  const steps = glob
    .sync('{task-*,electives/*}/README.md', { cwd: tasks })
    .flatMap((file) => stepTextsOf(readFileSync(join(tasks, file), 'utf8')).map((text) => ({ file, ...text })));
  expect(steps.length).toBeGreaterThan(100);
  expect(steps.filter(({ requirements }) => requirements.length === 0)).toEqual([]);
  const passages = steps.flatMap((step) => step.passages.map(({ text }) => text));
  expect(passages.filter((text) => /\bYour (current|old) (code|version|`)/.test(text))).toEqual([]);
});
