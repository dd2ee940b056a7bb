import { expect, test } from 'vitest';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = fixtureWorkbook([]);
const { grade } = gradeIn(book);

test('reports a missing glossary', async () => {
  const { code, err } = await grade('concepts');
  expect(code).toBe(2);
  expect(err).toContain('tasks/glossary.md');
});

test('lists all terms, explains one and suggests a correction for a typo', async () => {
  book.write(
    'tasks/glossary.md',
    '## ballot\n\nA number. It grows.\n\n- Source: Lamport\n- Tasks: [11](task-11-a/README.md)\n\n## quorum\n\nA set. Two overlap.\n\n- Source: Raft\n- Tasks: [3](task-03-b/README.md)\n',
  );
  expect((await grade('concepts')).out).toContain('2 concepts.');
  const { code, out, err } = await grade('concepts', 'Ballot');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toBe('ballot\n  A number. It grows.\n  Source: Lamport\n  Tasks:  task-11\n');
  const mistyped = await grade('concepts', 'balot');
  expect(mistyped.code).toBe(2);
  expect(mistyped.err).toContain('Did you mean `ballot`?');
});

test('--json prints the entries', async () => {
  const { out } = await grade('concepts', 'quorum', '--json');
  expect(JSON.parse(out)).toEqual({
    format: 'the-consensus/concepts',
    version: 1,
    concepts: [
      { term: 'quorum', also: [], text: 'A set. Two overlap.', source: 'Raft', tasks: ['task-03-b'], rules: [] },
    ],
  });
});

test('finds a rule by its id or name, and shows its name and source', async () => {
  book.write(
    'tasks/glossary.md',
    '## leaders\n\nThey have it all.\n\n- Rules: ES, LC\n- Source: Raft\n- Tasks: [5](task-05-a/README.md)\n',
  );
  const { out } = await grade('concepts', 'LC');
  expect(out).toMatch(
    /^leaders\n {2}They have it all\.\n {2}Rule: {3}Leader Completeness: A leader has[^]*\(LC\), Raft §5.*\n {2}Source/,
  );
  expect((await grade('concepts', 'leader', 'completeness')).out).toBe(out);
});

test('a question gets three answers, and a name that reads like one gets its entry', async () => {
  book.write(
    'tasks/glossary.md',
    '## at-most-once\n\nNo retry.\n\n## random timeout\n\nIt breaks ties.\n\n## timer\n\nIt fires after a timeout.\n\n## seed\n\nIt fixes random choices.\n',
  );
  const { code, out } = await grade('concepts', 'why are timeouts random');
  expect(code).toBe(0);
  expect(out.match(/^\d\. .*/gm)).toHaveLength(3);
  expect(out).toContain('1. random timeout (glossary)\n   It breaks ties.');
  expect((await grade('concepts', 'at most once vs seed')).out).toMatch(/^at-most-once\n[^]*\nseed\n/);
});

test('a question that matches only in part fails, after the matches', async () => {
  const { code, out, err } = await grade('concepts', 'how do I plant tomato seeds in winter');
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(/^These match only in part:\n\n1\. seed[^]*\nNo answer was found: .*“tomato”[^.]*\.\n$/);
});

test('lists partial matches apart from the answers', async () => {
  const { out } = await grade('concepts', 'why are timeouts random');
  expect(out).toMatch(/^The best matches.*\n\n1\. random timeout.*\n.*\n.*\n\nThese match only in part:\n\n2\. /);
});

test.each([
  ['why are timeouts random in winter', 'mentions “winter”.'],
  ['what is a tomato salad', 'mentions “tomato” or “salad”.'],
  ['what is a seed timer', 'No entry matches the whole question'],
])('“%s” fails, and says why there is no answer', async (question, reason) => {
  const { code, out, err } = await grade('concepts', question);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(reason);
  expect(err).not.toContain('The best matches');
});
