import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveQuizOutcome } from '../../../learning/progress/practice-store.ts';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = fixtureWorkbook(
  ['task-03-commitment', 'task-10-store'].map((id) => ({ id, testNames: ['a'], suite: '', submission: '' })),
);
const { grade } = gradeIn(book);
book.write(
  'tasks/task-03-commitment/interview.md',
  '# Interview questions\n\n## When is an *entry* committed?\n\nWhen a majority has it.\n\n## Why five servers?\n<!-- id: why-five-servers -->\n\nTo lose two.\n',
);
book.write('tasks/task-10-store/interview.md', '## What is linearizability?\n\nOne moment.\n');

test('suggests --list and writes nothing when there is no terminal', async () => {
  const { code, out, err } = await grade('interview');
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain('`npx grade interview --list`');
  expect(existsSync(join(book.root, '.grade'))).toBe(false);
});

test('--list prints the questions grouped by task', async () => {
  const { code, out, err } = await grade('interview', '--list');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatchInlineSnapshot(`
    "3 questions: 3 new.

    task-03 A fixture
      new            When is an entry committed?
      new            Why five servers?

    task-10 A fixture
      new            What is linearizability?
    "
  `);
});

test('filters by task or by keywords', async () => {
  expect((await grade('interview', './tasks/task-10-store', '--list')).out).toContain('1 question: 1 new.');
  expect((await grade('interview', '10', '--list')).out).toContain('1 question: 1 new.');
  expect((await grade('interview', 'entry', 'committed', '--list')).out).toContain('1 question: 1 new.');
});

test('--json prints questions, answers and due dates', async () => {
  const review = {
    asked: '2026-01-01T00:00:00.000Z',
    due: '2026-01-04T00:00:00.000Z',
    phase: 'review',
    step: 0,
    stability: 3,
    difficulty: 5,
    times: 2,
    lapses: 0,
  };
  book.write(
    '.grade/interview.json',
    JSON.stringify({ version: 1, tasks: { 'task-03-commitment': { 'why-five-servers': review } } }),
  );
  const { code, out } = await grade('interview', 'commitment', '--json');
  expect(code).toBe(0);
  expect(JSON.parse(out)).toEqual({
    format: 'the-consensus/questions',
    version: 1,
    questions: [
      expect.objectContaining({ slug: 'when-is-an-entry-committed', due: null, review: null }),
      {
        task: 'task-03-commitment',
        slug: 'why-five-servers',
        question: 'Why five servers?',
        answer: 'To lose two.',
        statement: 'tasks/task-03-commitment/README.md',
        due: review.due,
        review,
        core: false,
        broughtForward: null,
      },
    ],
  });
  expect((await grade('interview', '--list')).out).toMatch(/due +Why five servers/);
});

test('--list reports a corrupt review schedule without overwriting it', async () => {
  mkdirSync(join(book.root, '.grade'), { recursive: true });
  writeFileSync(join(book.root, '.grade/interview.json'), '}{');
  const { code, out, err } = await grade('interview', '--list');
  expect(code).toBe(0);
  expect(out).toContain('3 questions: 3 new.');
  expect(err).toContain("can't be read");
  expect(readdirSync(join(book.root, '.grade'))).toEqual(['interview.json']);
  expect(readFileSync(join(book.root, '.grade/interview.json'), 'utf8')).toBe('}{');
});

test.each([
  [['interview', 'linerizability', '--list'], 'Did you mean `linearizability`?'],
  [['interview', '7'], 'There are no interview questions about `7`'],
  [['interview', '--lits'], 'Did you mean `--list`?'],
  [['interview', '10-3'], 'is not a range of tasks'],
  [['intervew'], 'Did you mean `interview`?'],
] as const)('%j is a usage error', async (args, message) => {
  const { code, out, err } = await grade(...args);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(message);
});

test('lists the production lesson, and marks core questions and those brought forward', async () => {
  book.write('tasks/production/interview.md', '## How many zones?\n<!-- id: zones -->\n<!-- core -->\n\nThree.\n');
  await saveQuizOutcome(book.root, { lesson: 'production', card: 'zones', isCorrect: false }, new Date(0));
  expect((await grade('interview', 'production', '--list')).out).toMatchInlineSnapshot(`
    "1 question: 1 due.

    Consensus in production
      due            [core] How many zones?
                     Brought forward: you got a quiz question on this wrong.
    "
  `);
  expect(JSON.parse((await grade('interview', 'core', '--json')).out)).toMatchObject({
    questions: [
      { task: 'production', statement: 'tasks/production/README.md', core: true, broughtForward: { kind: 'quiz' } },
    ],
  });
});

test('a question that no card answers points to the lesson, and quotes no fold', async () => {
  book.write(
    'tasks/task-10-store/README.md',
    '# Store\n\n## Gossip\n\nRumours spread.\n\n<details>\n<summary>Why this fails</summary>\n\nRumours are secret.\n\n</details>\n',
  );
  const { code, out } = await grade('interview', 'what is a rumour?');
  expect(code).toBe(0);
  expect(out).toContain('1. Gossip (Store)\n   Rumours spread.\n   tasks/task-10-store/README.md:3\n');
});

test('a question gets answers of any kind, which --list only names', async () => {
  book.write('tasks/glossary.md', '## log\n\nIt keeps each committed entry.\n');
  const question = 'when is my entry committed';
  const { code, out } = await grade('interview', question);
  expect(code).toBe(0);
  expect(out).toMatch(/1\. When is an entry committed.*\n +When a majority has it\.[^]*2\. log \(glossary\)/);
  const listed = (await grade('interview', question, '--list')).out;
  expect(listed).toContain('2. log (glossary)');
  expect(listed).not.toContain('majority');
  expect((await grade('interview', '1-3', question, '--list')).out).toMatch(/^\d questions?: /);
});

test('`grade mistakes` names a command that selects the card', async () => {
  book.write('tasks/production/interview.md', '## Which mistakes are common?\n<!-- id: top -->\n\nFive.\n');
  const { code, err } = await grade('mistakes');
  expect(code).toBe(2);
  expect(err).toContain('npx grade interview top\n');
  expect((await grade('interview', 'top', '--list')).out).toMatch(/^1 question[^]*Which mistakes/);
});
