import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { citeRule } from '../report/views/failure/rule-text.ts';
import { readGlossary, withRules } from './glossary.ts';
import { allRules } from './rules.ts';
import { searchGlossary } from './search-glossary.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const rules = allRules();
const knownIds = new Set(rules.map(({ id }) => id));
const concepts = withRules(await readGlossary(root), rules);

test('every rule and finding in the sources is in the list', () => {
  const files = [
    ...glob.sync('grader/{harness,explain,protocols}/**/*.ts', {
      cwd: root,
      absolute: true,
      ignore: ['**/*.test.ts', '**/testing/**'],
    }),
    ...glob.sync(['tasks/**/hidden/**/*.ts', 'tasks/shared-mistakes/*.ts'], { cwd: root, absolute: true }),
  ];
  const definition = /\bid: '([A-Z][A-Z\d-]+)',\s+(?:name|title):|\bfinding: '([A-Z-]+)'/g;
  const ids = files.flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(definition)].map(([, rule, finding]) => rule ?? finding ?? ''),
  );
  expect(ids).toEqual(expect.arrayContaining(['LC', 'ENDLESS-LOOP', 'G-TOCTOU']));
  expect(ids.filter((id) => !knownIds.has(id))).toEqual([]);
});

test('the glossary explains every rule, and finds it by its id, its name and its citation', () => {
  const missing = rules.flatMap((rule) =>
    [rule.id, rule.name, citeRule(rule)].filter((query) => {
      const found = searchGlossary(query, concepts);
      return typeof found === 'string' || !found.some((concept) => concept.rules.includes(rule));
    }),
  );
  expect(missing).toEqual([]);
});

test('the glossary lists only rules that exist', () => {
  expect(concepts.flatMap(({ ruleIds }) => ruleIds).filter((id) => !knownIds.has(id))).toEqual([]);
});
