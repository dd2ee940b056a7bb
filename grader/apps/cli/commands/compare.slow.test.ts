import { expect, test } from 'vitest';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = fixtureWorkbook([{ id: 'task-12-accept', testNames: ['a'], suite: '', submission: '' }]);
const { grade } = gradeIn(book);
const page = (title: string, column: string): string =>
  `# ${title}\n\n| | Raft | ${column} |\n|---|---|---|\n| Cost | one | two |\n\n**Verdict.** Either.\n`;

test('reports that the workbook has no comparisons', async () => {
  expect((await grade('compare')).err).toContain('There are no comparisons in this workbook yet.');
});

test('lists all comparisons, shows a unique match and lists multiple matches', async () => {
  book.write('tasks/comparisons/raft-paxos.md', page('Raft, Paxos', 'Paxos'));
  book.write('tasks/comparisons/raft-pbft.md', page('Raft, PBFT', 'PBFT'));
  const list = await grade('compare');
  expect(list.code).toBe(0);
  expect(list.out).toContain('npx grade compare raft-pbft');
  const one = await grade('compare', 'pbft');
  expect(one.out).toMatch(/^Raft, PBFT\n[^]*Cost[^]*Verdict\. Either\.\n$/);
  const both = await grade('compare', 'raft');
  expect(both.out).toContain('Several comparisons match `raft`');
  expect(both.out).toContain('npx grade compare raft-paxos');
});

test('--json prints the tables', async () => {
  const { out } = await grade('compare', 'raft-pbft', '--json');
  expect(JSON.parse(out)).toMatchObject({
    format: 'the-consensus/comparisons',
    comparisons: [{ name: 'raft-pbft', columns: ['Raft', 'PBFT'], rows: [{ aspect: 'Cost', cells: ['one', 'two'] }] }],
  });
});

test('suggests a correction for a mistyped topic', async () => {
  const { code, out, err } = await grade('compare', 'pbtf');
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain('Did you mean `pbft`?');
});

test('answers with the interview card that compares what no table does', async () => {
  book.write('tasks/task-12-accept/interview.md', '## How does Paxos differ from 2PC?\n\nIt never blocks.\n');
  const { code, out, err } = await grade('compare', '2pc', 'vs', 'paxos');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(
    /^The best.*\n\n1\. .*from 2PC\?.*\n +It never blocks\.\n +npx grade interview how-does-paxos-differ-from-2pc\n/,
  );
  expect((await grade('compare', '2pc', 'vs', 'paxos', '--json')).code).toBe(2);
});

test('a question gets several answers, even if only one table has its words', async () => {
  const { out } = await grade('compare', 'should I do paxos?');
  expect(out).toContain('npx grade compare raft-paxos');
  expect(out).toContain('npx grade interview how-does-paxos');
  expect((await grade('compare', 'what is the difference between raft and paxos')).out).toMatch(/^Raft, Paxos\n/);
});
