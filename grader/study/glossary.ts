import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nearest } from '../harness/kernel/nearest.ts';
import { splitSections } from './sections.ts';
import { mentions, wordsOf } from './words.ts';
import { taskIdOf } from '../workbook/task-folders.ts';

/** An entry of `tasks/glossary.md`. */
export interface GlossaryEntry {
  /** The entry's heading, such as `prepare (PBFT)`. */
  readonly term: string;
  /** Synonyms. */
  readonly also: readonly string[];
  /** The definition, in Markdown. */
  readonly text: string;
  readonly source: string;
  /** Ids of the tasks that the entry links to. */
  readonly tasks: readonly string[];
}

/** Reads the entries in page order. Returns an empty list if the page is missing. */
export async function readGlossary(root: string): Promise<readonly GlossaryEntry[]> {
  return parseGlossary(await readFile(join(root, 'tasks', 'glossary.md'), 'utf8').catch(() => ''));
}

/** Parses the glossary. Each section is a definition followed by metadata lines such as `- Source: Raft §5.3`. */
export function parseGlossary(markdown: string): readonly GlossaryEntry[] {
  return splitSections(markdown).map(({ heading, body }) => {
    const valueOf = (name: string): string => new RegExp(`^- ${name}: *(.*)$`, 'm').exec(body)?.[1]?.trim() ?? '';
    return {
      term: heading,
      also: valueOf('Also')
        .split(', ')
        .filter((synonym) => synonym !== ''),
      text: body.replace(/^- [A-Z][a-z]*: .*$\n?/gm, '').trim(),
      source: valueOf('Source'),
      tasks: [...valueOf('Tasks').matchAll(/\]\(([\w/-]+)\//g)].flatMap(
        ([, folder = '']) => taskIdOf(`tasks/${folder}`) ?? [],
      ),
    };
  });
}

/** Returns an entry's synonyms and its term, without a qualifier such as `(PBFT)`. */
export function entryNames({ term, also }: GlossaryEntry): readonly string[] {
  return [term.replace(/ *\([^)]*\)$/, ''), ...also];
}

/**
 * Finds entries by exact name, or else by word prefixes in their names. Returns a message with suggestions if none
 * matches.
 */
export function searchGlossary(word: string, glossary: readonly GlossaryEntry[]): readonly GlossaryEntry[] | string {
  const keywords = wordsOf(word);
  const isExactMatch = (name: string): boolean => wordsOf(name).join(' ') === keywords.join(' ');
  const exactMatches =
    keywords.length === 0
      ? []
      : glossary.filter((entry) => isExactMatch(entry.term) || entryNames(entry).some(isExactMatch));
  const found =
    exactMatches.length > 0
      ? exactMatches
      : glossary.filter((entry) => [entry.term, ...entry.also].some((name) => mentions(name, keywords)));
  return found.length > 0 ? found : notFoundMessage(word, glossary);
}

const MENTIONS_MAX = 5;

function notFoundMessage(word: string, glossary: readonly GlossaryEntry[]): string {
  const mentioningTerms = glossary.filter(({ text }) => mentions(text, wordsOf(word))).map(({ term }) => `\`${term}\``);
  if (mentioningTerms.length > 0)
    return `\`${word}\` has no entry of its own. These entries mention it: ${mentioningTerms.slice(0, MENTIONS_MAX).join(', ')}.`;
  const suggestion = nearest(word, glossary.flatMap(entryNames));
  return `There is no concept \`${word}\`. ${suggestion === null ? '`npx grade concepts` lists them all.' : `Did you mean \`${suggestion}\`?`}`;
}
