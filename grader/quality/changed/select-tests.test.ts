import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTestSelector } from './select-tests.ts';

const select = await createTestSelector(join(import.meta.dirname, '../../..'));

test.each([
  ['grader/cli/commands/next.ts', 'cli/commands/next.e2e', 'cli/commands/cluster.e2e'],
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
