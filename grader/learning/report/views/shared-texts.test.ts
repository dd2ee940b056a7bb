import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';
import { TEXT } from './shared-texts.ts';

const root = join(import.meta.dirname, '../../../..');

const SCREENS = [
  'grader/learning/{report,play,progress}/**/*.ts',
  'grader/apps/{cli,web}/**/*.{ts,tsx,css}',
  'templates/*.hbs',
  'templates/{report,site}/*',
];
/** A shorter phrase often recurs by chance, so it counts only if `TEXT` has it. */
const WORDS_MIN = 4;

/** Clauses that belong to different sentences in each file, or that one file has with a link inside. */
const EXCEPTIONS: readonly string[] = [
  'in … or its helpers',
  "it can't be read",
  'it is not a regular file',
  'all tasks and electives',
  'search for bugs that the tests missed',
  'follow the ten-day route',
];

/** Stands for an interpolated value. */
const VALUE = '…';

function textsOfScript(file: string, source: string): readonly string[] {
  const texts: string[] = [];
  new Visitor({
    Literal: ({ value }) => void texts.push(typeof value === 'string' ? value : ''),
    TemplateLiteral: ({ quasis }) => void texts.push(quasis.map(({ value }) => value.cooked).join(VALUE)),
    JSXText: ({ value }) => void texts.push(value.replaceAll(/\s+/g, ' ')),
  }).visit(parseSync(file, source).program);
  return texts;
}

function textsOfTemplate(source: string): readonly string[] {
  const markup = source.replaceAll(/\{\{~?(?:[#/>!]|else)[^}]*\}\}/g, '\n').replaceAll(/\{\{[^}]*\}+/g, VALUE);
  const labels = Array.from(markup.matchAll(/ (?:aria-label|title|placeholder)="([^"]*)"/g), ([, text = '']) => text);
  return [...labels, markup.replaceAll(/<\/?(?:a|code)\b[^>]*>/g, '').replaceAll(/<[^>]*>/g, '\n')];
}

function textsOf(file: string): readonly string[] {
  const source = readFileSync(join(root, file), 'utf8');
  if (file.endsWith('.css')) return source.match(/(?<=content: ['"])[^'"]+/g) ?? [];
  return file.endsWith('.hbs') ? textsOfTemplate(source) : textsOfScript(file, source);
}

/** Reduces each sentence or label to its words, without punctuation and the values at its ends. Leaves out code. */
function phrasesOf(text: string): readonly string[] {
  return text
    .split(/[.?!:](?:\s|$)|\n/)
    .filter((part) => /\S \S/.test(part) && !/npx grade|\bimport \*|[={]/.test(part))
    .map((part) => (part.match(/[a-z][\w'-]*|…/gi) ?? []).join(' ').replaceAll(/^[… ]+|[… ]+$/g, ''));
}

function isLong(phrase: string): boolean {
  return phrase.split(' ').filter((word) => word !== VALUE).length >= WORDS_MIN;
}

test('no sentence, label or heading of the screens is spelled in two files', () => {
  const files = glob.sync(SCREENS, { cwd: root, ignore: ['**/*.test.ts', '**/testing'] });
  const shared = Object.values(TEXT).flatMap(phrasesOf);
  const uses = files.flatMap((file) => {
    const phrases = textsOf(file)
      .flatMap(phrasesOf)
      .filter((phrase) => isLong(phrase) || shared.includes(phrase));
    return Array.from(new Set(phrases.map((phrase) => phrase.toLowerCase())), (phrase) => ({ phrase, file }));
  });
  const repeated = [...Map.groupBy(uses, ({ phrase }) => phrase)].filter(([, { length }]) => length > 1);

  // Each command describes its own options, and words its own usage errors.
  const isUsageText = (all: typeof uses): boolean => all.every(({ file }) => file.startsWith('grader/apps/cli/'));
  const unexpected = repeated.filter(([phrase, all]) => !EXCEPTIONS.includes(phrase) && !isUsageText(all));
  expect(unexpected.map(([phrase, all]) => `${phrase}: ${all.map(({ file }) => file).join(', ')}`)).toEqual([]);
  expect(files).not.toEqual([]);
});

test('templates name only texts that exist', () => {
  const templates = glob.sync('templates/**/*.hbs', { cwd: root, absolute: true });
  const names = templates.flatMap((file) => readFileSync(file, 'utf8').match(/(?<=@text\.)\w+/g) ?? []);

  expect(names).not.toEqual([]);
  expect(names.filter((name) => !(name in TEXT))).toEqual([]);
});
