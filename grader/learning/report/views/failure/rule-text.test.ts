import { expect, test } from 'vitest';
import { allRules } from '../../../study/rules.ts';
import { citeRule, citeRuleWithId } from './rule-text.ts';

const rule = { id: 'ES', name: 'Election Safety', source: 'Raft §5.2' };

test('a term is followed by its sentence, and only the long form has the id', () => {
  const stated = { ...rule, statement: 'A term has at most one leader' };
  expect(citeRule(stated)).toBe('Election Safety: A term has at most one leader (Raft §5.2)');
  expect(citeRuleWithId(stated)).toBe('Election Safety: A term has at most one leader (ES), Raft §5.2');
});

test('a rule without a statement is cited by its name', () => {
  expect(citeRule(rule)).toBe('Election Safety (Raft §5.2)');
});

test('a source has no nested parentheses, except around a letter', () => {
  const source = 'Paxos §2.2 (phase 2 (a)); Fig. 8 (c)';
  expect(citeRule({ ...rule, source })).toBe('Election Safety (Paxos §2.2, phase 2 (a); Fig. 8 (c))');
});

test('every shipped rule has a sentence, and not only a term or a topic', () => {
  const isSentence = (text: string): boolean => text.split(' ').length >= 4 && !/^(How|What) |\.$/.test(text);
  expect(allRules().filter(({ name, statement = name }) => !isSentence(statement))).toEqual([]);
});
