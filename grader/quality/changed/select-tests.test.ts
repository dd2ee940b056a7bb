import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTestSelector } from './select-tests.ts';
import { commandWords } from '../../workbook/command-words.ts';

const select = await createTestSelector(join(import.meta.dirname, '../../..'));

test.each([
  ['grader/cli/commands/next.ts', 'cli/commands/next.e2e', 'cli/commands/cluster.e2e'],
  ['grader/cli/commands/next.ts', 'cli/session.e2e', 'web/build/site/storage.suites'],
  ['grader/cli/commands/node.ts', 'cli/commands/node.e2e', 'cli/commands/next.e2e'],
  ['grader/cli/commands/import.ts', 'cli/commands/import.e2e', 'cli/commands/next.e2e'],
  ['grader/cli/commands/init.ts', 'cli/commands/init.e2e', 'cli/commands/next.e2e'],
  ['grader/cli/commands/quiz.ts', 'cli/start.e2e', 'cli/commands/next.e2e'],
  ['grader/web/site/testing/grading-driver.ts', 'web/build/site/same-results.suites', 'cli/commands/next.e2e'],
  ['grader/api/suite.ts', 'api/released-names', 'isolate/watchdog'],
  ['tasks/figures/task-08-no-op.svg', 'quality/lessons/examples/task-08', 'isolate/hostile.e2e'],
  ['solutions/task-12-paxos-accept/mutants.ts', 'authoring/shipped-mutants.suites', 'harness/cluster/determinism'],
  ['solutions/task-12-paxos-accept/paxos-accept.ts', 'harness/cluster/determinism', 'class/roster/assign'],
  ['grader/class/marking/decision.ts', 'cli/commands/class/recipes.e2e', 'quality/proof/proof.suites'],
  ['grader/isolate/lock-down.ts', 'isolate/hostile.e2e', 'isolate/watchdog'],
  ['grader/web/site/search/create-search.ts', 'web/build/site/pages.suites', 'cli/commands/next.e2e'],
  ['templates/report/report.md.hbs', 'report/html/page', 'isolate/watchdog'],
  ['grader/docs/AUTHORING.md', 'authoring/tutorial.e2e', 'cli/commands/next.e2e'],
  ['tasks/glossary.md', 'cli/commands/concepts.e2e', 'quality/proof/proof.suites'],
  ['tasks/task-18-equivocation/README.md', 'quality/lessons/lessons', 'isolate/hostile.e2e'],
  ['solutions/task-18-equivocation/mutants.ts', 'quality/proof/proof.suites', 'web/build/site/pages.suites'],
])('a change to %s selects %s, but not %s', (file, affected, unaffected) => {
  const all = select(['package.json']).tests;
  const { tests } = select([file]);
  expect(tests).toContain(`grader/${affected}.test.ts`);
  expect(all.filter((path) => !tests.includes(path))).toContain(`grader/${unaffected}.test.ts`);
});

test('a change to a command selects the test that is named after it', () => {
  const tests = select(['package.json']).tests;
  const pairs = commandWords.flatMap((word) =>
    tests.filter((path) => path.startsWith(`grader/cli/commands/${word}.`)).map((path) => ({ word, path })),
  );
  expect(pairs).not.toEqual([]);
  for (const { word, path } of pairs) expect(select([`grader/cli/commands/${word}.ts`]).tests).toContain(path);
});

test('a reference affects the tasks whose nodes contain it, and the harness affects all', () => {
  const reference = 'solutions/task-14-multi-paxos/multi-paxos.ts';
  expect(select([reference]).tasks).toEqual(['task-14-multi-paxos', 'task-15-raft-vs-multi-paxos']);
  expect(select([reference, 'grader/harness/kernel/random.ts']).tasks).toBeUndefined();
});

test.each([
  'package.json',
  'grader/testing/setup.ts',
  'grader/cli/deleted.ts',
  'tasks/task-18-equivocation/hidden/deleted.ts',
])('a change to %s selects everything', (file) => {
  expect(select(['solutions/task-18-equivocation/mutants.ts', file])).toEqual({
    tests: select(['vitest.config.ts']).tests,
    unknownFile: file,
  });
});
