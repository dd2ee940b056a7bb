import { expect, test } from 'vitest';
import type { Rule } from '../../harness/trace/checker.ts';
import { raftRules } from '../../protocols/raft/rules.ts';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import type { TestResult } from '../results/model.ts';
import { reattributeRules } from './diagnose-task.ts';

const ruleAbout = (id: string, ...about: readonly string[]): Rule => ({ id, name: id, source: 's', about });
const [check, conflicts, stable] = [
  ruleAbout('CHECK', 'success'),
  ruleAbout('CONFLICTS', 'log'),
  ruleAbout('STABLE', 'disk'),
];

function rulesOf(...failures: readonly FailureFields[]): readonly (string | undefined)[] {
  const tests = failures.map((failure): TestResult => ({
    name: 't',
    suite: 'unit',
    source: 's',
    points: 1,
    verdict: 'fail',
    runs: 1,
    events: 1,
    failure: fakeFailure({ summary: 's', ...failure }),
  }));
  return reattributeRules(tests).map(({ failure }) => failure?.rule?.id);
}
const differing = (...fields: readonly string[]): Pick<FailureFields, 'cause'> => ({
  cause: { function: 'onAppendEntries', fields },
});

test('chooses the rule of a row by the fields that differ from the reference', () => {
  expect(rulesOf({ rule: check, ...differing('log') }, { rule: conflicts, ...differing('log', 'disk') })).toEqual([
    'CONFLICTS',
    'CONFLICTS',
  ]);
  expect(
    rulesOf(
      { rule: stable, ...differing('success', 'log') },
      { rule: conflicts, ...differing() },
      { rule: check, ...differing() },
    ),
  ).toEqual(['CHECK', 'CONFLICTS', 'CHECK']);
});

test('keeps the rule of a row if it matches, if no rule matches, or if no difference is known', () => {
  expect(rulesOf({ rule: check, ...differing('success') }, { rule: ruleAbout('OTHER', 'success') })).toEqual([
    'CHECK',
    'OTHER',
  ]);
  expect(rulesOf({ rule: check, ...differing('log') }, { rule: stable })).toEqual(['CHECK', 'STABLE']);
  expect(rulesOf({ rule: check }, { rule: conflicts })).toEqual(['CHECK', 'CONFLICTS']);
});

test('never changes a rule that was violated in a simulated run', () => {
  expect(rulesOf({ rule: check, step: 4, ...differing('log') }, { rule: conflicts })).toEqual(['CHECK', 'CONFLICTS']);
});

test('a wrongly refused vote is not blamed on the comparison of logs just because that fails too', () => {
  const rules = [raftRules.oneVote, raftRules.upToDate];
  expect(rulesOf(...rules.map((rule) => ({ rule, ...differing('voteGranted') })))).toEqual(rules.map(({ id }) => id));
});

test("takes no rule from a stub or from another function's failure", () => {
  const others = [{ finding: 'NOT-WRITTEN' }, { cause: { function: 'onRequestVote' } }];
  for (const other of others)
    expect(rulesOf({ rule: check, ...differing('disk') }, { rule: stable, ...other })).toEqual(['CHECK', 'STABLE']);
});
