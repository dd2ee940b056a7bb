import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Rule } from '../../harness/trace/checker.ts';
import type { GlossaryNames } from './search/search-entry.ts';
import { splitSections } from './sections.ts';
import { taskIdOf } from '../../grading/workbook/task-folders.ts';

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
  /** Ids of the grader's rules that the entry explains. */
  readonly ruleIds: readonly string[];
}

/** An entry with the names and sources of its rules. */
export interface Concept extends GlossaryEntry {
  readonly rules: readonly Rule[];
}

/** Reads the entries in page order. Returns an empty list if the page is missing. */
export async function readGlossary(root: string): Promise<readonly GlossaryEntry[]> {
  return parseGlossary(await readFile(join(root, 'tasks', 'glossary.md'), 'utf8').catch(() => ''));
}

export async function readGlossaryNames(root: string): Promise<GlossaryNames> {
  return (await readGlossary(root)).map(entryNames);
}

/** Parses the glossary. Each section is a definition followed by metadata lines such as `- Source: Raft §5.3`. */
export function parseGlossary(markdown: string): readonly GlossaryEntry[] {
  return splitSections(markdown).map(({ heading, body }) => {
    const valueOf = (name: string): string => new RegExp(`^- ${name}: *(.*)$`, 'm').exec(body)?.[1]?.trim() ?? '';
    const listOf = (name: string): readonly string[] =>
      valueOf(name)
        .split(', ')
        .filter((item) => item !== '');
    return {
      term: heading,
      also: listOf('Also'),
      text: body.replace(/^- [A-Z][a-z]*: .*$\n?/gm, '').trim(),
      source: valueOf('Source'),
      tasks: [...valueOf('Tasks').matchAll(/\]\(([\w/-]+)\//g)].flatMap(
        ([, folder = '']) => taskIdOf(`tasks/${folder}`) ?? [],
      ),
      ruleIds: listOf('Rules'),
    };
  });
}

/** Returns an entry's synonyms and its term, without a qualifier such as `(PBFT)`. */
export function entryNames({ term, also }: GlossaryEntry): readonly string[] {
  return [term.replace(/ *\([^)]*\)$/, ''), ...also];
}

/** Adds to each entry the rules that it lists. */
export function withRules(glossary: readonly GlossaryEntry[], rules: readonly Rule[]): readonly Concept[] {
  return glossary.map((entry) => ({
    ...entry,
    rules: entry.ruleIds.flatMap((id) => rules.filter((rule) => rule.id === id)),
  }));
}
