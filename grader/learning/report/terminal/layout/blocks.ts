/** The kinds of block in a report, from the first that a short window hides to the last. */
const kindsByImportance = [
  'source',
  'spacing',
  'context',
  'trigger',
  'picture',
  'path-of-run',
  'margin-below-question',
  'middle-event',
  'paragraph',
  'outer-event',
  'path',
  'fact',
  'changes',
  'margin',
  'faulty-event',
  'setting',
  'keys',
  'mark',
  'location',
  'deciding-event',
  'step',
  'diagnosis',
  'question',
  'difference',
  'type-error',
  'response',
  'headline',
  'score',
] as const;

export type BlockKind = (typeof kindsByImportance)[number];

/** Lines of a report that are shown or hidden together. */
export interface Block {
  readonly kind: BlockKind;
  readonly lines: readonly string[];
  /** Names the part of the report, such as `the example`. A block without one is hidden without notice. */
  readonly section?: string;
  /** The block without which this one makes no sense. */
  readonly needs?: Block;
  /** Of blocks of one kind, those with a higher rank are hidden first. */
  readonly rank?: number;
  /** Whether it is hidden once all the blocks that need it are. */
  readonly isHeading?: boolean;
  /** The line that replaces consecutive hidden blocks of a list. */
  readonly gap?: string;
}

/** A report for a window with pages. */
export interface PagedReport {
  /** The first page has as many of these as fit. */
  readonly blocks: readonly Block[];
  /** The same sections with the lines that `blocks` omit, for the later pages. */
  readonly unabridged: readonly Block[];
}

export const blankLine = (): Block => ({ kind: 'spacing', lines: [''] });

export function isBlank({ lines }: Block): boolean {
  return lines.length === 1 && lines[0] === '';
}

export function importanceOf({ kind }: Block): number {
  return kindsByImportance.indexOf(kind);
}

export function linesOf(blocks: readonly Block[]): readonly string[] {
  return blocks.flatMap(({ lines }) => lines);
}

/** Splits lines into blocks at the blank ones. */
export function paragraphBlocks(lines: readonly string[], kind: BlockKind, section: string): readonly Block[] {
  const groups: string[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last && last[0] !== '' && line !== '') last.push(line);
    else groups.push([line]);
  }
  return groups.map((group) => (group[0] === '' ? blankLine() : { kind, lines: group, section }));
}
