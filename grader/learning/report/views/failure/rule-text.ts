import type { Rule } from '../../../../harness/trace/checker.ts';

/** Returns the rule's sentence and its source. */
export function citeRule(rule: Rule): string {
  // `Fig. 2 (leaders)` would give nested parentheses.
  const source = rule.source.replaceAll(/ \(((?:[^()]|\(\w\)){2,})\)/g, ', $1');
  return `${sentenceOf(rule)} (${source})`;
}

/** Also has the id, for `--details`, result formats and the glossary. */
export function citeRuleWithId(rule: Rule): string {
  return `${sentenceOf(rule)} (${rule.id}), ${rule.source}`;
}

function sentenceOf({ name, statement }: Rule): string {
  return statement === undefined ? name : `${name}: ${statement}`;
}
